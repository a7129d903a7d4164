// Prepaid fuel cards: a pump holds an amount on a card, and then charges or releases it.
// The books are a journal that is synced before each answer and replayed at the start.
// A timing wheel ends the holds whose time is over.
// VARIANT chooses the right design or one planted bug of expiry.
package main

import (
	"bytes"
	"crypto/subtle"
	"encoding/json"
	"io"
	"log"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"time"
)

const (
	done, refused, absent            = 200, 402, 410
	held, charged, released, expired = "held", "charged", "released", "expired"

	longestHoldSeconds = 366 * 24 * 3600
	wheelSlots         = 24 * 60 // one slot for each minute of a day
)

var (
	variants  = []string{"right", "zoneless-journal", "wheel-without-rounds", "expiry-half-journaled"}
	depotZone = time.FixedZone("depot", -5*3600)
)

type card struct {
	Name string
	Free int64
}

type hold struct {
	Key, Card, State string
	Amount           int64
	Until            string    // the deadline, as the journal has it
	deadline         time.Time // the deadline, as the wheel uses it
}

// An entry is one line of the journal: the new values of a card, a hold, or both.
type entry struct {
	Card *card `json:",omitempty"`
	Hold *hold `json:",omitempty"`
}

type books struct {
	sync.Mutex
	variant string
	now     func() time.Time
	journal *os.File
	cards   map[string]*card
	holds   map[string]*hold
	wheel   [wheelSlots][]*hold
	minute  int64 // the last minute whose slot was swept
}

// must ends the process, so that memory never runs ahead of the journal.
func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func openBooks(dir, variant string, now func() time.Time) *books {
	journal, err := os.OpenFile(filepath.Join(dir, "fuel.journal"), os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o600)
	must(err)
	b := &books{variant: variant, now: now, journal: journal, minute: now().Unix() / 60,
		cards: map[string]*card{}, holds: map[string]*hold{}}
	b.replay()
	folder, err := os.Open(dir)
	must(err)
	must(folder.Sync())
	must(folder.Close())
	return b
}

// replay reads the journal, drops a torn last line, and schedules or ends the open holds.
func (b *books) replay() {
	data, err := io.ReadAll(b.journal)
	must(err)
	data = data[:bytes.LastIndexByte(data, '\n')+1]
	must(b.journal.Truncate(int64(len(data))))
	must(b.journal.Sync())
	for lines := json.NewDecoder(bytes.NewReader(data)); lines.More(); {
		var e entry
		must(lines.Decode(&e))
		if e.Card != nil {
			b.cards[e.Card.Name] = e.Card
		}
		if e.Hold != nil {
			b.holds[e.Hold.Key] = e.Hold
		}
	}
	for _, h := range b.holds {
		if h.State != held {
			continue
		}
		h.deadline, err = time.Parse(b.timeLayout(), h.Until)
		must(err)
		if b.now().After(h.deadline) {
			b.expire(h)
		} else {
			b.schedule(h)
		}
	}
}

func (b *books) timeLayout() string {
	if b.variant == "zoneless-journal" {
		return "2006-01-02 15:04:05.000" // BUG: written in the depot's time, and read back as UTC.
	}
	return time.RFC3339Nano
}

func (b *books) commit(e entry) {
	must(json.NewEncoder(b.journal).Encode(e))
	must(b.journal.Sync())
}

// schedule puts a hold into the slot of the first whole minute after its deadline.
func (b *books) schedule(h *hold) {
	slot := (h.deadline.Unix()/60 + 1) % wheelSlots
	b.wheel[slot] = append(b.wheel[slot], h)
}

// sweep turns the wheel up to the present minute, by one round at most.
func (b *books) sweep() {
	now := b.now()
	present := now.Unix() / 60
	for minute := max(b.minute+1, present-wheelSlots+1); minute <= present; minute++ {
		var waiting []*hold
		for _, h := range b.wheel[minute%wheelSlots] {
			due := now.After(h.deadline)
			if b.variant == "wheel-without-rounds" {
				due = true // BUG: a hold of more than a day belongs to a later round.
			}
			if h.State == held && due {
				b.expire(h)
			} else if h.State == held {
				waiting = append(waiting, h)
			}
		}
		b.wheel[minute%wheelSlots] = waiting
	}
	b.minute = present
}

func (b *books) giveBack(h *hold, state string) entry {
	c := b.cards[h.Card]
	c.Free += h.Amount
	h.State = state
	return entry{c, h}
}

func (b *books) expire(h *hold) {
	change := b.giveBack(h, expired)
	if b.variant == "expiry-half-journaled" {
		change.Hold = nil // BUG: only the refund is saved, so the hold expires again after a restart.
	}
	b.commit(change)
}

func (b *books) reserve(key, name string, amount, seconds int64) int {
	if h := b.holds[key]; h != nil {
		if h.State == held || h.State == charged {
			return done
		}
		return refused
	}
	c := b.cards[name]
	if c == nil || amount <= 0 || amount > c.Free || seconds <= 0 || seconds > longestHoldSeconds {
		return refused
	}
	deadline := b.now().Add(time.Duration(seconds) * time.Second)
	h := &hold{Key: key, Card: name, State: held, Amount: amount,
		Until: deadline.In(depotZone).Format(b.timeLayout()), deadline: deadline}
	c.Free -= amount
	b.holds[key] = h
	b.commit(entry{c, h})
	b.schedule(h)
	return done
}

// post may charge a hold that is overdue but not yet swept, since it still has its funds.
func (b *books) post(key string) int {
	if h := b.holds[key]; h != nil && h.State == held {
		h.State = charged
		b.commit(entry{Hold: h})
	}
	if b.lookup(key) == done {
		return done
	}
	return refused
}

func (b *books) release(key string) int {
	if h := b.holds[key]; h == nil {
		// Its reserve may still be on the way, and must find the key closed.
		b.holds[key] = &hold{Key: key, State: released}
		b.commit(entry{Hold: b.holds[key]})
	} else if h.State == held {
		b.commit(b.giveBack(h, released))
	}
	return done
}

func (b *books) lookup(key string) int {
	if h := b.holds[key]; h != nil && h.State == charged {
		return done
	}
	return absent
}

func (b *books) issue(name string, funds int64) int {
	if b.cards[name] != nil {
		return http.StatusConflict
	}
	b.cards[name] = &card{name, funds}
	b.commit(entry{Card: b.cards[name]})
	return done
}

type balance struct {
	Free int64 `json:"free"`
	Held int64 `json:"held"`
	Paid int64 `json:"paid"`
}

func (b *books) balanceOf(c *card) balance {
	sums := map[string]int64{}
	for _, h := range b.holds {
		if h.Card == c.Name {
			sums[h.State] += h.Amount
		}
	}
	return balance{c.Free, sums[held], sums[charged]}
}

// number reads a whole number of the form, and gives 0 for anything else.
func number(r *http.Request, field string) int64 {
	n, err := strconv.ParseInt(r.FormValue(field), 10, 64)
	if err != nil {
		return 0
	}
	return n
}

func (b *books) routes(secret string) http.Handler {
	mux := http.NewServeMux()
	route := func(pattern string, handle http.HandlerFunc) {
		mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
			if r.ParseForm() != nil {
				w.WriteHeader(http.StatusBadRequest)
				return
			}
			b.Lock()
			defer b.Unlock()
			handle(w, r)
		})
	}
	hook := func(name string, handle func(key string, r *http.Request) int) {
		route("POST /"+name, func(w http.ResponseWriter, r *http.Request) {
			if secret == "" || subtle.ConstantTimeCompare([]byte(r.Header.Get("Finality-Secret")), []byte(secret)) != 1 {
				w.WriteHeader(http.StatusUnauthorized)
				return
			}
			w.WriteHeader(handle(r.FormValue("key"), r))
		})
	}
	hook("reserve", func(key string, r *http.Request) int {
		return b.reserve(key, r.FormValue("act.account"), number(r, "act.amount"), number(r, "seconds"))
	})
	hook("post", func(key string, _ *http.Request) int { return b.post(key) })
	hook("release", func(key string, _ *http.Request) int { return b.release(key) })
	hook("lookup", func(key string, _ *http.Request) int { return b.lookup(key) })

	route("POST /cards/{name}", func(w http.ResponseWriter, r *http.Request) {
		w.WriteHeader(b.issue(r.PathValue("name"), number(r, "funds")))
	})
	route("GET /cards/{name}", func(w http.ResponseWriter, r *http.Request) {
		if c := b.cards[r.PathValue("name")]; c != nil {
			json.NewEncoder(w).Encode(b.balanceOf(c))
		} else {
			http.NotFound(w, r)
		}
	})
	return mux
}

func main() {
	variant := os.Getenv("VARIANT")
	if !slices.Contains(variants, variant) {
		log.Fatalf("VARIANT must be one of %v", variants)
	}
	b := openBooks(os.Getenv("FUEL_DIR"), variant, time.Now)
	go func() {
		for range time.Tick(time.Second) {
			b.Lock()
			b.sweep()
			b.Unlock()
		}
	}()
	log.Fatal(http.ListenAndServe("127.0.0.1:"+os.Getenv("PORT"), b.routes(os.Getenv("FINALITY_HOOKS_SECRET"))))
}
