// The four hooks of a wallet whose books are one file. docs/guides/sinks.md tests them.
//
//	hooks                          serves the hooks over HTTP
//	hooks open DIR ACCOUNT FUNDS   opens an account, for the test's ledger
//	hooks balance DIR ACCOUNT      prints its balance, for the test's ledger
package main

import (
	"crypto/subtle"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"syscall"
)

const done, refused, absent, unknown = 200, 402, 410, 500

type Hold struct {
	State   string // "held", "posted" or "released"
	Account string
	Amount  int64
}

type Books struct {
	Funds map[string]int64
	Holds map[string]Hold
}

func (books Books) balanceOf(account string) (free, held, paid int64) {
	sums := map[string]int64{}
	for _, hold := range books.Holds {
		if hold.Account == account {
			sums[hold.State] += hold.Amount
		}
	}
	return books.Funds[account] - sums["held"] - sums["posted"], sums["held"], sums["posted"]
}

func (books Books) hook(name string, field func(string) string) int {
	key := field("key")
	hold, isKnown := books.Holds[key]
	switch name {
	case "/reserve":
		if isKnown {
			return doneIf(hold.State != "released", refused)
		}
		if field("act.currency") != "EUR" {
			return refused
		}
		account := field("act.account")
		amount, err := strconv.ParseInt(field("act.amount"), 10, 64)
		if free, _, _ := books.balanceOf(account); err != nil || amount <= 0 || amount > free {
			return refused
		}
		books.Holds[key] = Hold{"held", account, amount}
		return done
	case "/post":
		if !isKnown || hold.State == "released" {
			return refused
		}
		books.Holds[key] = Hold{"posted", hold.Account, hold.Amount}
		return done
	case "/release":
		// An unknown key is closed too, since its reserve may still be on the way.
		if hold.State != "posted" {
			books.Holds[key] = Hold{State: "released"}
		}
		return done
	case "/lookup":
		return doneIf(hold.State == "posted", absent)
	}
	return unknown
}

func doneIf(condition bool, otherwise int) int {
	if condition {
		return done
	}
	return otherwise
}

// transact runs work on the books under a lock that all processes share. The books are on the disk when it returns.
func transact(dir string, work func(Books)) error {
	folder, err := os.Open(dir)
	if err != nil {
		return err
	}
	defer folder.Close()
	if err := syscall.Flock(int(folder.Fd()), syscall.LOCK_EX); err != nil {
		return err
	}
	file := filepath.Join(dir, "books.json")
	books := Books{map[string]int64{}, map[string]Hold{}}
	bytes, err := os.ReadFile(file)
	if err == nil {
		err = json.Unmarshal(bytes, &books)
	}
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	work(books)
	changed, err := json.Marshal(books)
	// Equal books need no write. Their name may still need the sync, if a process was killed after its rename.
	if err != nil || string(changed) == string(bytes) {
		return errors.Join(err, folder.Sync())
	}
	next, err := os.Create(file + ".new")
	if err != nil {
		return err
	}
	_, err = next.Write(changed)
	if err := errors.Join(err, next.Sync(), next.Close()); err != nil {
		return err
	}
	return errors.Join(os.Rename(next.Name(), file), folder.Sync())
}

func serve(w http.ResponseWriter, r *http.Request) {
	secret := []byte(os.Getenv("FINALITY_HOOKS_SECRET"))
	if len(secret) == 0 || subtle.ConstantTimeCompare([]byte(r.Header.Get("Finality-Secret")), secret) != 1 {
		w.WriteHeader(http.StatusUnauthorized)
		return
	}
	status := unknown
	err := r.ParseForm()
	if err == nil {
		err = transact(os.Getenv("FINALITY_DATA_DIR"), func(books Books) { status = books.hook(r.URL.Path, r.FormValue) })
	}
	if err != nil {
		log.Print(err)
		status = unknown
	}
	w.WriteHeader(status)
}

func run(args []string) error {
	switch {
	case len(args) == 0:
		return http.ListenAndServe("127.0.0.1:"+os.Getenv("PORT"), http.HandlerFunc(serve))
	case len(args) == 4 && args[0] == "open":
		funds, err := strconv.ParseInt(args[3], 10, 64)
		if err != nil {
			return err
		}
		return transact(args[1], func(books Books) { books.Funds[args[2]] = funds })
	case len(args) == 3 && args[0] == "balance":
		return transact(args[1], func(books Books) {
			free, held, paid := books.balanceOf(args[2])
			fmt.Printf(`{"free": %d, "held": %d, "paid": %d}`+"\n", free, held, paid)
		})
	}
	return errors.New("usage: hooks [open DIR ACCOUNT FUNDS | balance DIR ACCOUNT]")
}

func main() {
	if err := run(os.Args[1:]); err != nil {
		log.Fatal(err)
	}
}
