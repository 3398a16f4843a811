// Command zabctl runs a zab scenario and prints its hash, dump, digests or events.
package main

import (
	"os"

	"assay.example/ports/internal/zab"
)

func main() {
	os.Exit(zab.Lab.Run(os.Args[1:], os.Stdout, os.Stderr))
}
