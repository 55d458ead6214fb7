# Prints the table at the end of .ci/run. Each line of the input has a step and its elapsed,
# user and system seconds, as in "build 25.1 36.2 4.3".

function row(name, elapsed, cpu) {
	printf "%-12s %6.0f s %8.1f s\n", name, elapsed, cpu
}

BEGIN { printf "%-12s %8s %10s\n", "step", "elapsed", "CPU" }

{
	row($1, $2, $3 + $4)
	totalElapsed += $2
	totalCPU += $3 + $4
}

END { row("total", totalElapsed, totalCPU) }
