// Model-written. A log in segments of sixteen records.
package main

import (
	"fmt"
	"os"
	"path/filepath"
)

const segmentSize = 16 * recordSize

var segment *os.File
var number int
var size int64

func openSegment() {
	name := filepath.Join(data, fmt.Sprintf("segment-%06d.wal", number))
	segment = must(os.OpenFile(name, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600))
}

func load() {
	for index, name := range must(filepath.Glob(filepath.Join(data, "segment-*.wal"))) {
		number, size = index, replay(must(os.ReadFile(name)))
	}
	openSegment()
	check(segment.Truncate(size))
	check(segment.Sync())
	syncPath(data)
}

func put(key, state string) {
	if size >= segmentSize {
		check(segment.Close())
		number, size = number+1, 0
		openSegment()
	}
	size += int64(must(segment.Write(encode(key, state))))
	check(segment.Sync())
}
