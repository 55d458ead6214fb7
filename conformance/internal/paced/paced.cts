// Does with KafkaJS what PacedTool.java does, and takes the same arguments.

import type { Message, Producer } from "kafkajs";

const { Kafka, logLevel }: typeof import("kafkajs") = require("kafkajs");
const { setTimeout: sleep }: typeof import("node:timers/promises") = require("node:timers/promises");

// The records in a request. KafkaJS has no limit of its own.
const MAX_RECORDS = 100;

const args: string[] = process.argv.slice(2);
const [topic, user, password, addresses] = [args[0], args[6], args[7], args.slice(8)];
const [partitions, records, size, pauseMs, timeoutMs] = args.slice(1, 6).map(Number);

async function connect(address: string): Promise<Producer> {
  // Long pauses after a failure would gather the records into few batches.
  const retry = { retries: Number.MAX_SAFE_INTEGER, initialRetryTime: 10, maxRetryTime: 10 };
  const kafka = new Kafka({
    brokers: [address],
    sasl: user ? { mechanism: "plain", username: user, password } : undefined,
    connectionTimeout: timeoutMs,
    requestTimeout: timeoutMs,
    retry,
    logLevel: logLevel.NOTHING,
  });
  const producer = kafka.producer({ idempotent: true, retry });
  await producer.connect();
  return producer;
}

// Sends the keys from start to before end in one call, and prints the outcome of each.
async function send(producer: Producer, address: string, start: number, end: number): Promise<void> {
  const messages: Message[] = [];
  for (let key = start; key < end; key++) {
    messages.push({ key: String(key), value: Buffer.alloc(size), partition: key % partitions });
  }

  try {
    const results = await producer.send({ topic, messages });
    for (const { partition, baseOffset } of results) {
      const batch = messages.filter((message) => message.partition === partition);
      batch.forEach(({ key }, i) => console.log(`${address} ${key} ${Number(baseOffset) + i}`));
    }
  } catch (error) {
    messages.forEach(({ key }) => console.log(`${address} ${key} ${error}`));
  }
}

// KafkaJS gathers no records, and retries concurrent calls in any order. So each call waits for the last, and takes the records that are due.
async function produce(address: string): Promise<void> {
  const producer = await connect(address);
  const started = performance.now();
  for (let next = 0; next < records; ) {
    await sleep(pauseMs);
    const due = Math.ceil((performance.now() - started) / pauseMs);
    const end = Math.min(Math.max(due, next + 1), next + MAX_RECORDS, records);
    await send(producer, address, next, end);
    next = end;
  }
  await producer.disconnect();
}

addresses.forEach(produce);
