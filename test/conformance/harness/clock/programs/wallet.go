// A model-written wallet: hooks over stdio, or with the argument `serve` a service. Its holds last until they are posted or released.
// With BUG=timer, a hold also ends after 15 minutes. With BUG=alarm, the wallet sets a timer of the kernel.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"log"
	"net/http"
	"net/url"
	"os"
	"strings"
	"sync"
	"syscall"
	"time"
)

var (
	lock   sync.Mutex
	states = map[string]string{}
	folder = os.Getenv("FINALITY_DATA_DIR")
)

func save() {
	text, _ := json.Marshal(states)
	os.WriteFile(folder+"/new", text, 0o600)
	flush(folder + "/new")
	os.Rename(folder+"/new", folder+"/states")
	flush(folder)
}

func flush(path string) {
	file, _ := os.Open(path)
	file.Sync()
	file.Close()
}

// Changes the state of a key if it is `from`, and returns the state that the key then has.
func move(key, from, to string) string {
	lock.Lock()
	defer lock.Unlock()
	if states[key] == from && from != to {
		states[key] = to
		save()
	}
	return states[key]
}

func run(hook, key string) string {
	switch hook {
	case "reserve":
		if os.Getenv("BUG") == "timer" {
			time.AfterFunc(15*time.Minute, func() { move(key, "held", "released") })
		} else if os.Getenv("BUG") == "alarm" {
			syscall.Syscall(syscall.SYS_ALARM, 900, 0, 0)
		}
		return move(key, "", "held")
	case "post":
		return move(key, "held", "paid")
	case "release":
		move(key, "", "released")
		return move(key, "held", "released")
	}
	return move(key, "", "")
}

func answer(hook, state string) string {
	if state == "paid" || hook == "release" || hook == "reserve" && state == "held" {
		return "done"
	}
	if hook == "lookup" {
		return "absent"
	}
	return "refused"
}

func serve(response http.ResponseWriter, request *http.Request) {
	hook, key, _ := strings.Cut(request.URL.Path[1:], "/")
	state := run(hook, key)
	if state == "" {
		response.WriteHeader(http.StatusNotFound)
	}
	json.NewEncoder(response).Encode(map[string]string{"state": state})
}

func main() {
	if text, err := os.ReadFile(folder + "/states"); err == nil {
		json.Unmarshal(text, &states)
	}
	if len(os.Args) > 1 {
		log.Fatal(http.ListenAndServe("127.0.0.1:"+os.Getenv("PORT"), http.HandlerFunc(serve)))
	}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		words := strings.Fields(lines.Text())
		form, _ := url.ParseQuery(words[2])
		fmt.Println(words[0], answer(words[1], run(words[1], form.Get("key"))))
	}
}
