// Adapts Go's strconv.ParseInt to the suite in cases.json:
//
//	go build -o adapter adapter.go
//	assay exam --lab . --program './adapter {stream}'
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"strconv"
)

// run returns one case's exit code and output.
func run(request []byte) (int, string) {
	var input struct {
		Text string
		Base int
	}
	check(json.Unmarshal(request, &input))
	value, err := strconv.ParseInt(input.Text, input.Base, 64)
	if err != nil {
		return 65, ""
	}
	return 0, fmt.Sprintf(`{"value": %d}`, value)
}

func stream() {
	stdin := bufio.NewReader(os.Stdin)
	for {
		var size int
		_, err := fmt.Fscanln(stdin, &size)
		if err == io.EOF {
			return
		}
		check(err)
		request := make([]byte, size)
		_, err = io.ReadFull(stdin, request)
		check(err)
		code, output := run(request)
		fmt.Printf("%d %d\n%s", code, len(output), output)
	}
}

func main() {
	if len(os.Args) > 1 && os.Args[1] == "--stream" {
		stream()
		return
	}
	request, err := io.ReadAll(os.Stdin)
	check(err)
	code, output := run(request)
	fmt.Print(output)
	os.Exit(code)
}

// check crashes on an unexpected error, which must not look like a rejection.
func check(err error) {
	if err != nil {
		panic(err)
	}
}
