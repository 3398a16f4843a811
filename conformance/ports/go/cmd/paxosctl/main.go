// Command paxosctl runs a paxos scenario and prints its hash, dump, digests or
// events.
package main

import (
	"os"

	"assay.example/ports/internal/paxos"
)

func main() {
	os.Exit(paxos.Lab.Run(os.Args[1:], os.Stdout, os.Stderr))
}
