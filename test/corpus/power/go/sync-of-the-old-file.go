// Model-written. A log behind a buffered writer. A start that finds outdated records compacts it.
package main

import (
	"bufio"
	"io"
	"os"
	"path/filepath"
)

var file *os.File
var writer *bufio.Writer

func load() {
	path := filepath.Join(data, "store.log")
	file = must(os.OpenFile(path, os.O_CREATE|os.O_RDWR|os.O_APPEND, 0o600))
	writer = bufio.NewWriter(file)
	whole := replay(must(io.ReadAll(file)))
	check(file.Truncate(whole))
	check(file.Sync())
	if whole > int64(len(states)*recordSize) {
		compact(path)
	}
	syncPath(data)
}

func compact(path string) {
	fresh := must(os.Create(path + ".compact"))
	writer.Reset(fresh)
	for key, state := range states {
		must(writer.Write(encode(key, state)))
	}
	check(writer.Flush())
	check(fresh.Sync())
	check(os.Rename(fresh.Name(), path))
}

func put(key, state string) {
	must(writer.Write(encode(key, state)))
	check(writer.Flush())
	check(file.Sync())
}
