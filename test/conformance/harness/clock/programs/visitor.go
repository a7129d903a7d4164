// A model-written program that does what its arguments say, in pairs such as `tcp 127.0.0.1:5432` or `update shop.db`. It closes each
// connection and file at once, and ignores errors. visitor.py does the same.
package main

import (
	"net"
	"os"
)

var flags = map[string]int{"read": os.O_RDONLY, "update": os.O_RDWR, "append": os.O_WRONLY | os.O_APPEND}

func main() {
	for words := os.Args[1:]; len(words) > 0; words = words[2:] {
		if flag, isFile := flags[words[0]]; isFile {
			if file, err := os.OpenFile(words[1], flag, 0); err == nil {
				file.Close()
			}
		} else if connection, err := net.Dial(words[0], words[1]); err == nil {
			connection.Close()
		}
	}
}
