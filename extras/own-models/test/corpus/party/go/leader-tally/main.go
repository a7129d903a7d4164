// A leader of Paxos Commit that keeps one report for each acceptor.
package main

import (
	"encoding/json"
	"log"

	"parties/wire"
)

type phase int

const (
	standby phase = iota
	preparing
	accepting
	finished
)

var managers = []string{"manager 1", "manager 2"}

type leader struct {
	Ballot, Quorum int
	phase          phase
	reports        map[string]map[string]bool
}

func (l *leader) record(acceptor string, votes map[string]bool) {
	if l.reports[acceptor] == nil {
		l.reports[acceptor] = map[string]bool{}
	}
	for manager, vote := range votes {
		l.reports[acceptor][manager] = vote
	}
}

func (l *leader) tally(manager string) (yes, no int) {
	for _, report := range l.reports {
		if vote, ok := report[manager]; ok && vote {
			yes++
		} else if ok {
			no++
		}
	}
	return yes, no
}

func (l *leader) outcome() string {
	prepared := 0
	for _, manager := range managers {
		yes, no := l.tally(manager)
		if no >= l.Quorum {
			return "ABORT"
		}
		if yes >= l.Quorum {
			prepared++
		}
	}
	if prepared == len(managers) {
		return "COMMIT"
	}
	return ""
}

func to(role string, event map[string]any) wire.Reaction {
	log.Printf("to %s: %v", role, event)
	return wire.Reaction{Sends: []wire.Send{{To: role, Event: event}}}
}

func (l *leader) handle(method string, params wire.Params) wire.Reaction {
	event := params.Event
	switch {
	case method == "party.start":
		if err := json.Unmarshal(params.Input, l); err != nil {
			log.Fatal(err)
		}
		l.reports = map[string]map[string]bool{}
		if l.Ballot == 0 {
			l.phase = accepting
		}
	case event.Type == "TAKE_OVER" && l.phase == standby:
		l.phase = preparing
		return to("acceptor", map[string]any{"type": "JOIN", "ballot": l.Ballot})
	case event.Type == "JOINED" && l.phase == preparing:
		l.record(event.From, event.Votes)
		if len(l.reports) < l.Quorum {
			break
		}
		proposal := map[string]bool{}
		for _, manager := range managers {
			yes, _ := l.tally(manager)
			proposal[manager] = yes > 0
		}
		l.phase, l.reports = accepting, map[string]map[string]bool{}
		return to("acceptor", map[string]any{"type": "ACCEPT", "ballot": l.Ballot, "votes": proposal})
	case event.Type == "ACCEPTED" && l.phase == accepting:
		l.record(event.From, event.Votes)
		if outcome := l.outcome(); outcome != "" {
			l.phase = finished
			return to("manager", map[string]any{"type": outcome})
		}
	}
	return wire.Reaction{}
}

func main() { wire.Serve("leader", new(leader).handle) }
