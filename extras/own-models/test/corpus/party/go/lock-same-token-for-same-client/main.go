// A lock service that keeps a snapshot in a JSON file.
package main

import (
	"encoding/json"
	"log"
	"os"
	"path/filepath"
	"time"

	"parties/wire"
)

const leaseTime = 500 * time.Millisecond

type snapshot struct {
	Fence     int
	Holder    string
	Previous  string
	GrantedAt time.Time
}

var (
	path    = filepath.Join(os.Getenv("FINALITY_DATA_DIR"), "lock.json")
	current snapshot
)

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func save() {
	data, err := json.Marshal(current)
	must(err)
	must(os.WriteFile(path+".tmp", data, 0o600))
	must(os.Rename(path+".tmp", path))
}

func load() {
	data, err := os.ReadFile(path)
	if err == nil {
		err = json.Unmarshal(data, &current)
	}
	if err != nil {
		log.Printf("starting without a snapshot: %v", err)
	}
}

func expiry(after time.Duration) []wire.Timer {
	return []wire.Timer{{ID: "expiry", Ms: after.Milliseconds()}}
}

func handle(method string, params wire.Params) (reaction wire.Reaction) {
	switch method {
	case "party.restart":
		load()
		if current.Holder != "" {
			reaction.Timers.Start = expiry(leaseTime)
		}
	case "party.message":
		if current.Holder != "" {
			break
		}
		if params.Event.From != current.Previous {
			current.Fence++
		}
		current.Holder, current.GrantedAt = params.Event.From, time.Now()
		save()
		log.Printf("granted %d to %s", current.Fence, current.Holder)
		reaction.Sends = []wire.Send{{To: current.Holder, Event: map[string]any{"type": "GRANTED", "token": current.Fence}}}
		reaction.Timers.Start = expiry(leaseTime)
	case "party.timer":
		current.Previous, current.Holder = current.Holder, ""
		save()
		reaction.Timers.Cancel = []string{params.ID}
	}
	reaction.State = map[string]any{"context": map[string]int{"token": current.Fence}}
	return reaction
}

func main() { wire.Serve("lock", handle) }
