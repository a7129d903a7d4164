// Model-written. A preallocated log, which is written through O_DSYNC.
package main

import (
	"io"
	"os"
	"path/filepath"
	"syscall"
)

var file *os.File
var end int64

func load() {
	file = must(os.OpenFile(filepath.Join(data, "prealloc.wal"), os.O_CREATE|os.O_RDWR|syscall.O_DSYNC, 0o600))
	check(syscall.Fallocate(int(file.Fd()), 0, 0, 1<<20))
	end = replay(must(io.ReadAll(file)))
	check(file.Sync())
	syncPath(data)
}

func put(key, state string) {
	end += int64(must(file.WriteAt(encode(key, state), end)))
}
