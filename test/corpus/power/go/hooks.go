// Model-written. The four hooks on stdio. It is compiled with one other file, which has load and put.
package main

import (
	"bufio"
	"fmt"
	"hash/crc32"
	"net/url"
	"os"
	"strings"
)

// A record is a key, a state of four letters and a checksum, on one line.
const recordSize = 47

var data = os.Getenv("FINALITY_DATA_DIR")
var states = map[string]string{}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func syncPath(path string) {
	file := must(os.Open(path))
	check(file.Sync())
	check(file.Close())
}

func encode(key, state string) []byte {
	return []byte(fmt.Sprintf("%s %s %08x\n", key, state, crc32.ChecksumIEEE([]byte(key+state))))
}

// replay applies the records up to the first bad one, and returns their length.
func replay(bytes []byte) int64 {
	whole := 0
	for ; whole+recordSize <= len(bytes); whole += recordSize {
		record := string(bytes[whole : whole+recordSize])
		if record != string(encode(record[:32], record[33:37])) {
			break
		}
		states[record[:32]] = record[33:37]
	}
	return int64(whole)
}

func answer(hook, key string) string {
	state := states[key]
	change := func(next string) {
		put(key, next)
		states[key], state = next, next
	}
	switch {
	case hook == "reserve" && state == "":
		change("held")
	case hook == "post" && state == "held":
		change("paid")
	case hook == "release" && (state == "" || state == "held"):
		change("void")
	}
	switch {
	case hook == "release" && state == "paid":
		return "unknown"
	case hook == "release", state == "paid", hook == "reserve" && state == "held":
		return "done order-" + key
	case hook == "lookup":
		return "absent"
	}
	return "refused"
}

func main() {
	load()
	lines := bufio.NewScanner(os.Stdin)
	lines.Buffer(nil, 1<<24)
	for lines.Scan() {
		words := strings.Fields(lines.Text())
		fmt.Println(words[0], answer(words[1], must(url.ParseQuery(words[2])).Get("key")))
	}
}
