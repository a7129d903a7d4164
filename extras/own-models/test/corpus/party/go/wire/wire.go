// Package wire serves one function as JSON-RPC on stdin and stdout.
package wire

import (
	"encoding/json"
	"log"
	"os"
)

type Send struct {
	To    string         `json:"to"`
	Event map[string]any `json:"event"`
}

type Timer struct {
	ID string `json:"id"`
	Ms int64  `json:"ms"`
}

type Timers struct {
	Start  []Timer  `json:"start"`
	Cancel []string `json:"cancel"`
}

type Reaction struct {
	Sends  []Send         `json:"sends"`
	Timers Timers         `json:"timers"`
	State  map[string]any `json:"state"`
}

type Params struct {
	ID    string          `json:"id"`
	Input json.RawMessage `json:"input"`
	Event struct {
		Type  string          `json:"type"`
		From  string          `json:"from"`
		Votes map[string]bool `json:"votes"`
	} `json:"event"`
}

func Serve(name string, handle func(method string, params Params) Reaction) {
	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for {
		var request struct {
			ID     json.RawMessage
			Method string
			Params Params
		}
		if in.Decode(&request) != nil {
			return
		}
		var result any
		if request.Method == "initialize" {
			result = map[string]any{"protocolVersion": "0.1", "party": map[string]string{"name": name, "version": "1.0"}}
		} else {
			result = handle(request.Method, request.Params)
		}
		if err := out.Encode(map[string]any{"jsonrpc": "2.0", "id": request.ID, "result": result}); err != nil {
			log.Fatal(err)
		}
	}
}
