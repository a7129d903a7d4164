// A model-written sink on the wall clock, with only what the case hold-is-no-timeout needs. With BUG=timer, it releases a reservation
// 15 minutes after the promise. With BUG=alarm, it sets a timer of the kernel.
package main

import (
	"bufio"
	"encoding/json"
	"os"
	"sync"
	"syscall"
	"time"
)

type object = map[string]any

type child struct {
	state, handleId          string
	compositeId, digest, act any
	childId, actDigest       any
}

var (
	turn, wire sync.Mutex
	acts       = map[any]any{}
	children   = map[any]*child{}
	replies    = make(chan object)
)

func send(message object) {
	wire.Lock()
	defer wire.Unlock()
	message["jsonrpc"] = "2.0"
	json.NewEncoder(os.Stdout).Encode(message)
}

// The caller has the turn, so only one call is open. The result is nil after an error.
func call(method string, params object) object {
	send(object{"id": 1, "method": method, "params": params})
	result, _ := (<-replies)["result"].(object)
	return result
}

func after(length time.Duration, work func()) {
	time.AfterFunc(length, func() { turn.Lock(); defer turn.Unlock(); work() })
}

func (c *child) isWaiting() bool { return c.state == "PREPARED" || c.state == "HOLD" }

func (c *child) release() {
	if c.isWaiting() {
		call("world.release", object{"reservationId": c.handleId, "handleId": c.handleId, "idempotencyKey": "release " + c.handleId})
		c.state = "RELEASED"
	}
}

func (c *child) followLog() {
	if !c.isWaiting() {
		return
	}
	switch call("log.read", object{"compositeId": c.compositeId, "compositeDigest": c.digest})["value"] {
	case "COMMIT":
		call("world.post", object{"effectId": c.handleId, "compositeId": c.compositeId, "childId": c.childId, "act": c.act,
			"handleId": c.handleId, "idempotencyKey": c.handleId})
		c.state = "EFFECTUATED"
	case "ABORT":
		c.release()
	default:
		if c.state != "HOLD" {
			send(object{"method": "alert", "params": object{"compositeId": c.compositeId, "reasonCode": "EF-048", "message": "no log"}})
		}
		c.state = "HOLD"
		after(100*time.Millisecond, c.followLog)
	}
}

func (c *child) report(field string) object {
	receipt := object{"compositeId": c.compositeId, "compositeDigest": c.digest, "childId": c.childId, "handleId": c.handleId,
		"actDigest": c.actDigest, "sinkId": "go-sink", "decision": c.state, "at": time.Now().UnixMilli()}
	report := object{field: c.state, "handleId": c.handleId, "receipt": receipt}
	if c.state == "HOLD" {
		report["reasonCode"] = "EF-048"
	}
	return report
}

func prepare(params object) object {
	id, handle := params["compositeId"], params["handle"].(object)
	c := &child{"PREPARED", handle["handleId"].(string), id, params["compositeDigest"], acts[id], params["childId"], handle["actDigest"]}
	children[id] = c
	os.WriteFile(os.Getenv("FINALITY_DATA_DIR")+"/promised", []byte(c.handleId), 0o600)
	call("world.reserve", object{"reservationId": c.handleId, "handleId": c.handleId, "compositeId": id, "childId": c.childId,
		"idempotencyKey": c.handleId})
	call("log.read", object{"compositeId": id, "compositeDigest": c.digest})
	after(time.Duration(params["ttlMs"].(float64))*time.Millisecond, c.followLog)
	switch os.Getenv("BUG") {
	case "timer":
		after(15*time.Minute, c.release)
	case "alarm":
		syscall.Syscall(syscall.SYS_ALARM, 900, 0, 0)
	}
	return c.report("decision")
}

func answer(method any, params object) object {
	turn.Lock()
	defer turn.Unlock()
	switch method {
	case "initialize":
		return object{"protocolVersion": "0.3", "sink": object{"name": "go sink", "version": "1"}, "sinkId": "go-sink",
			"capabilities": object{"prepare": true, "world": true, "retryMs": 100, "ttl": object{"minMs": 1, "maxMs": 100},
				"decisionTrust": "reread", "reservesAt": "provider"}}
	case "sink.stage":
		acts[params["compositeId"]] = params["act"]
	case "sink.prepare":
		return prepare(params)
	case "sink.status":
		return children[params["compositeId"]].report("state")
	}
	return object{}
}

func main() {
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var message object
		json.Unmarshal(lines.Bytes(), &message)
		if params, isRequest := message["params"].(object); isRequest {
			go func() { send(object{"id": message["id"], "result": answer(message["method"], params)}) }()
		} else {
			replies <- message
		}
	}
}
