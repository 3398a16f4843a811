package kernel

import (
	"bufio"
	"crypto/sha256"
	"fmt"
	"io"
)

// Exit codes of a program; 0 is success.
const (
	exitFailed  = 1
	exitRefused = 2
)

// Simulation is one run of a lab. Each Step runs one tick, or one operation in kv.
type Simulation interface {
	Step()
	// AppendDump appends what the program hashes or dumps.
	AppendDump(b []byte) []byte
	// Observe logs all events from now on.
	Observe(log *EventLog)
	// AppendDigestInput appends the bytes that the current step's digest hashes.
	AppendDigestInput(b []byte) []byte
}

// Run parses the flags, runs the simulation, prints the requested output and
// returns the exit code. Error messages begin with name.
func Run(
	name string,
	parse func(args []string) (Simulation, Output, error),
	args []string, stdout, stderr io.Writer,
) int {
	simulation, output, err := parse(args)
	if err != nil {
		fmt.Fprintf(stderr, "%s: %v\n", name, err)
		return exitRefused
	}
	w := bufio.NewWriter(stdout)
	err = write(w, simulation, output)
	if err == nil {
		err = w.Flush()
	}
	if err != nil {
		fmt.Fprintf(stderr, "%s: %v\n", name, err)
		return exitFailed
	}
	return 0
}

func write(w io.Writer, simulation Simulation, output Output) error {
	if output.Format == Events {
		return writeEvents(w, simulation, output)
	}
	var b []byte
	for step := range output.Steps {
		simulation.Step()
		if output.Format == Digests {
			b = simulation.AppendDigestInput(b[:0])
			if _, err := fmt.Fprintf(w, "%d %x\n", step, sha256.Sum256(b)); err != nil {
				return err
			}
		}
	}
	var err error
	switch output.Format {
	case Hash:
		_, err = fmt.Fprintf(w, "%x", sha256.Sum256(simulation.AppendDump(b)))
	case Dump:
		_, err = w.Write(simulation.AppendDump(b))
	}
	return err
}

func writeEvents(w io.Writer, simulation Simulation, output Output) error {
	var log EventLog
	for step := range output.Steps {
		if step == output.From {
			simulation.Observe(&log)
		}
		simulation.Step()
		if _, err := w.Write(log.lines); err != nil {
			return err
		}
		log.lines = log.lines[:0]
	}
	return nil
}
