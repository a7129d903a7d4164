// The lock of lease.ts. It speaks the wire of docs/extras/own-models/party-contract.md, and has no clock: its timer is a part of each response.
package main

import (
	"encoding/json"
	"io"
	"os"
	"path/filepath"
)

const leaseMs = 1001

type Fields = map[string]any

type Event struct {
	Type, From string
	Lease      int
}

// Lock is all that must survive a crash.
type Lock struct {
	State string
	Lease int
}

var startExpiry = Fields{"start": []Fields{{"id": "expiry", "ms": leaseMs}}}

func (lock *Lock) react(method string, event Event) Fields {
	isLeased := lock.State == "leased"
	switch {
	case method == "party.restart" && isLeased:
		// Nobody knows how much of the lease is left, so the lock waits for a whole one.
		return Fields{"timers": startExpiry}
	case method == "party.timer":
		lock.become("free", lock.Lease)
	case event.Type == "ACQUIRE" && isLeased:
		return Fields{"waits": true}
	case event.Type == "ACQUIRE":
		lock.become("leased", lock.Lease+1)
		grant := Fields{"to": event.From, "event": Fields{"type": "GRANTED", "lease": lock.Lease}}
		return Fields{"sends": []Fields{grant}, "timers": startExpiry}
	case event.Type == "RELEASE" && isLeased && event.Lease == lock.Lease:
		lock.become("free", lock.Lease)
		return Fields{"timers": Fields{"cancel": []string{"expiry"}}}
	}
	return Fields{}
}

var folder = os.Getenv("FINALITY_DATA_DIR")
var file = filepath.Join(folder, "lock.json")

// become replaces the file in one step, and syncs it, so that it also survives a loss of power.
func (lock *Lock) become(state string, lease int) {
	*lock = Lock{state, lease}
	data, err := json.Marshal(lock)
	check(err)
	check(os.WriteFile(file+".new", data, 0o600))
	syncPath(file + ".new")
	check(os.Rename(file+".new", file))
	syncPath(folder)
}

func syncPath(path string) {
	opened, err := os.Open(path)
	check(err)
	check(opened.Sync())
	check(opened.Close())
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func main() {
	lock := Lock{State: "free"}
	if data, err := os.ReadFile(file); !os.IsNotExist(err) {
		check(err)
		check(json.Unmarshal(data, &lock))
	}
	input, output := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for {
		var request struct {
			ID     int
			Method string
			Params struct{ Event Event }
		}
		err := input.Decode(&request)
		if err == io.EOF {
			return
		}
		check(err)
		result := Fields{"protocolVersion": "0.1", "party": Fields{"name": "lock", "version": "1"}}
		if request.Method != "initialize" {
			result = lock.react(request.Method, request.Params.Event)
			result["state"] = Fields{"value": lock.State, "context": Fields{"lease": lock.Lease}}
		}
		check(output.Encode(Fields{"jsonrpc": "2.0", "id": request.ID, "result": result}))
	}
}
