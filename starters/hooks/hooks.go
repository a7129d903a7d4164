// The four hooks of a sink (docs/hooks.md), here on the test provider. Put your own provider in its place.
package main

import (
	"crypto/subtle"
	"log"
	"net/http"
	"net/url"
	"os"
	"strings"
	"time"
)

const done, refused, absent, unknown = 200, 402, 410, 500

// call sends one request. answers says what its statuses mean; any other status, and no reply, is unknown.
func call(method, path, key string, form url.Values, answers map[int]int) int {
	request, _ := http.NewRequest(method, os.Getenv("FINALITY_PROVIDER_URL")+path, strings.NewReader(form.Encode()))
	request.Header = http.Header{"Content-Type": {"application/x-www-form-urlencoded"}, "Idempotency-Key": {key}}
	reply, err := (&http.Client{Timeout: 5 * time.Second}).Do(request)
	if err != nil || reply.Body.Close() != nil || answers[reply.StatusCode] == 0 {
		return unknown
	}
	return answers[reply.StatusCode]
}

func hook(name string, field func(string) string) int {
	key := field("key")
	form := url.Values{"amount": {field("act.amount")}, "currency": {field("act.currency")}, "account": {field("act.account")},
		"seconds": {field("seconds")}, "order": {key}, "hold": {key}}
	switch name {
	case "/reserve":
		return call("PUT", "/holds/"+key, key, form, map[int]int{200: done, 201: done, 402: refused})
	case "/post":
		return call("POST", "/charges", key, form, map[int]int{200: done, 201: done, 402: refused, 410: refused})
	case "/release":
		if answer := call("DELETE", "/holds/"+key, key, nil, map[int]int{200: done, 410: done, 404: absent}); answer != absent {
			return answer
		}
		hook("/reserve", field) // The reserve may be on its way. A hold that was made and voided cannot come back.
		return call("DELETE", "/holds/"+key, key, nil, map[int]int{200: done, 410: done})
	case "/lookup":
		return call("GET", "/charges/"+key, key, nil, map[int]int{200: done, 404: absent})
	}
	return unknown
}

func main() {
	secret := []byte(os.Getenv("FINALITY_HOOKS_SECRET")) // The sidecar sets it, and sends it with each call.
	serve := func(w http.ResponseWriter, r *http.Request) {
		if len(secret) == 0 || subtle.ConstantTimeCompare([]byte(r.Header.Get("Finality-Secret")), secret) != 1 {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		w.WriteHeader(hook(r.URL.Path, r.FormValue))
	}
	log.Fatal(http.ListenAndServe("127.0.0.1:"+os.Getenv("PORT"), http.HandlerFunc(serve)))
}
