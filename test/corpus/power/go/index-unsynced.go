// Model-written. A file of records, and an index with the end of each. What the index lacks is cut off at a start.
package main

import (
	"encoding/binary"
	"io"
	"os"
	"path/filepath"
)

var records, index *os.File
var end int64

func load() {
	flags := os.O_CREATE | os.O_RDWR | os.O_APPEND
	records = must(os.OpenFile(filepath.Join(data, "orders.dat"), flags, 0o600))
	index = must(os.OpenFile(filepath.Join(data, "orders.idx"), flags, 0o600))
	entries, bytes := must(io.ReadAll(index)), must(io.ReadAll(records))
	for len(entries) >= 8 && int64(binary.BigEndian.Uint64(entries)) == end+recordSize {
		entries, end = entries[8:], end+recordSize
	}
	replay(bytes[:end])
	check(records.Truncate(end))
	check(index.Truncate(end / recordSize * 8))
	check(records.Sync())
	check(index.Sync())
	syncPath(data)
}

func put(key, state string) {
	end += int64(must(records.Write(encode(key, state))))
	check(records.Sync())
	must(index.Write(binary.BigEndian.AppendUint64(nil, uint64(end))))
}
