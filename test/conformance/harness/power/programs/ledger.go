// The ways `rename…` of ledger.py as a static program, which calls no C library.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"net/url"
	"os"
	"strings"
)

var (
	way    = os.Args[1]
	folder = os.Getenv("FINALITY_DATA_DIR")
	path   = folder + "/books"
	books  = map[string]string{}
	next   = map[string]string{"reserve:": "held", "post:held": "paid", "release:": "void", "release:held": "void"}
	doneIn = map[string]string{"reserve": "held paid", "post": "paid", "release": "void", "lookup": "paid"}
)

func syncIf(word, path string) {
	if strings.Contains(way, word) {
		opened, _ := os.Open(path)
		opened.Sync()
		opened.Close()
	}
}

func answer(hook, key string) string {
	if state, changes := next[hook+":"+books[key]]; changes {
		books[key] = state
		text, _ := json.Marshal(books)
		os.WriteFile(path+".new", text, 0o600)
		syncIf("file", path+".new")
		os.Rename(path+".new", path)
		syncIf("folder", folder)
	}
	if books[key] != "" && strings.Contains(doneIn[hook], books[key]) {
		return "done"
	}
	if hook == "lookup" {
		return "absent"
	}
	return "refused"
}

func main() {
	text, _ := os.ReadFile(path)
	json.Unmarshal(text, &books)
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		words := strings.Fields(lines.Text())
		form, _ := url.ParseQuery(words[2])
		fmt.Println(words[0], answer(words[1], form.Get("key")))
	}
}
