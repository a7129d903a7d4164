// examples/expiry/shop.mjs in Go. Model-written.
package main

import (
	"encoding/json"
	"log"
	"net/http"
	"os"
	"strings"
	"sync"
	"time"
)

var orders sync.Map

// Returns the id of the payment, which is empty if the request was refused.
func stripe(path, key, form string) string {
	request, _ := http.NewRequest("POST", os.Getenv("STRIPE_URL")+"/v1/payment_intents"+path, strings.NewReader(form))
	request.Header.Set("Idempotency-Key", key)
	request.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		log.Fatal(err)
	}
	defer response.Body.Close()
	var intent struct{ Id string }
	json.NewDecoder(response.Body).Decode(&intent)
	return intent.Id
}

func expire(name, intent string) {
	if state, _ := orders.Load(name); state != "reserved" {
		return
	}
	if os.Getenv("FIXED") == "1" && stripe("/"+intent+"/cancel", "cancel-"+name, "") == "" {
		return
	}
	orders.Store(name, "expired")
}

func answer(response http.ResponseWriter, request *http.Request) {
	route, name, _ := strings.Cut(request.URL.Path[1:], "/")
	switch route {
	case "checkout":
		intent := stripe("", name, "amount=900&currency=usd&metadata[order]="+name)
		orders.LoadOrStore(name, "reserved")
		time.AfterFunc(15*time.Minute, func() { expire(name, intent) })
	case "webhook":
		var event struct {
			Data struct {
				Object struct{ Metadata struct{ Order string } }
			}
		}
		json.NewDecoder(request.Body).Decode(&event)
		name = event.Data.Object.Metadata.Order
		orders.CompareAndSwap(name, "reserved", "paid")
	}
	state, _ := orders.Load(name)
	json.NewEncoder(response).Encode(map[string]any{"state": state})
}

func main() {
	log.Fatal(http.ListenAndServe("127.0.0.1:"+os.Getenv("PORT"), http.HandlerFunc(answer)))
}
