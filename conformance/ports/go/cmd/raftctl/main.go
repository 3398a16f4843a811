// Command raftctl runs a raft scenario and prints its hash, dump, digests or
// events.
package main

import (
	"os"

	"assay.example/ports/internal/raft"
)

func main() {
	os.Exit(raft.Lab.Run(os.Args[1:], os.Stdout, os.Stderr))
}
