import { readFileSync } from "node:fs";

for (const line of readFileSync(process.argv[2], "utf8").trimEnd().split("\n")) {
  const [message, version, kind, hex, json]: string[] = line.split("\t");
  const data: Uint8Array = Uint8Array.fromHex(hex);
  const value: unknown = JSON.parse(json);
  console.log(message, version, kind, data.length); // decode data here, and compare it with value
}
