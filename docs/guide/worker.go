// A worker for the jobs of the topic "sums", over HTTP. See http.md.
package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"net/http"
	"os"
	"os/signal"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"
)

const topic, visibilityMs, waitMs = "sums", 60_000, 10_000

type object = map[string]any

type refusal struct{ Code, Detail, Retry string }

func (r *refusal) Error() string { return r.Code + ": " + r.Detail }

type delivery struct {
	ID, Receipt string
	Message     *struct{ Data json.RawMessage } // nil if no message came
}

type job struct {
	Task string
	Args []float64
}

var (
	nodes    = strings.Split(os.Getenv("SIMPUL_URL"), ",")
	current  atomic.Int64 // which node is in use
	consumer = "go-" + randomID()
	running  sync.Map // the cancel function of a job, by its id
)

// run is your code. It should return soon after ctx has ended.
func run(ctx context.Context, j job) (any, error) {
	switch {
	case j.Task == "add" && len(j.Args) == 2:
		return j.Args[0] + j.Args[1], nil
	case j.Task == "pause" && len(j.Args) == 1:
		return nil, sleep(ctx, time.Duration(j.Args[0]*float64(time.Second)))
	}
	return nil, fmt.Errorf("unknown task %q with %d arguments", j.Task, len(j.Args))
}

func main() {
	stopping, _ := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	go heartbeat()
	for stopping.Err() == nil {
		var d delivery
		request := object{"topic": topic, "consumer": consumer, "visibility_ms": visibilityMs, "wait_ms": waitMs}
		if err := call(stopping, "/queue/consume", request, &d); err != nil && stopping.Err() == nil {
			log.Fatal(err)
		} else if err == nil && d.Message != nil {
			handle(d)
		}
	}
}

func handle(d delivery) {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	running.Store(d.ID, cancel)
	defer running.Delete(d.ID)
	go extend(ctx, cancel, d)

	var j job
	path, request := "/queue/ack", object{"topic": topic, "receipt": d.Receipt}
	if err := json.Unmarshal(d.Message.Data, &j); err != nil {
		path, request["error"] = "/queue/bury", err.Error()
	} else if result, err := runRecovering(ctx, j); err != nil {
		path, request["error"], request["default_delay_ms"] = "/queue/nack", err.Error(), 1000
	} else {
		request["result"] = result
	}
	settling, done := context.WithTimeout(context.Background(), visibilityMs*time.Millisecond)
	defer done()
	if err := call(settling, path, request, &object{}); err != nil {
		log.Printf("job %q may run again: %v", d.ID, err)
	}
}

// runRecovering turns a panic into the job's failure, so that one job cannot end the worker.
func runRecovering(ctx context.Context, j job) (result any, err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("panic: %v", cause)
		}
	}()
	return run(ctx, j)
}

// extend keeps the delivery until ctx ends. It stops the job if that is cancelled or the delivery is lost.
func extend(ctx context.Context, cancel func(), d delivery) {
	defer cancel()
	for sleep(ctx, visibilityMs/3*time.Millisecond) == nil {
		var reply struct{ Cancelling bool }
		request := object{"topic": topic, "receipt": d.Receipt, "visibility_ms": visibilityMs}
		if call(ctx, "/queue/extend", request, &reply) != nil || reply.Cancelling {
			return
		}
	}
}

func heartbeat() {
	known := []object{}
	for {
		var reply struct{ Cancelling []object }
		request := object{"topics": []string{topic}, "consumer": consumer, "wait_ms": waitMs, "known": known}
		if err := call(context.Background(), "/queue/heartbeat", request, &reply); err != nil {
			log.Fatal(err)
		}
		known = reply.Cancelling
		for _, message := range known {
			if cancel, found := running.Load(message["id"]); found {
				cancel.(context.CancelFunc)()
			}
		}
	}
}

// call retries at one node after the other, with one request id, until it has a final response or ctx ends.
func call(ctx context.Context, path string, request object, reply any) error {
	request["request_id"] = randomID()
	wait, _ := request["wait_ms"].(int)
	timeout := time.Duration(wait)*time.Millisecond + 10*time.Second // a node may hang
	body, err := json.Marshal(request)
	for err == nil {
		n := current.Load()
		attempt, cancel := context.WithTimeout(ctx, timeout)
		pause, failure := post(attempt, nodes[int(n)%len(nodes)]+path, body, reply)
		cancel()
		var refused *refusal
		if failure == nil || ctx.Err() != nil || errors.As(failure, &refused) && refused.Retry == "no" {
			return failure
		}
		log.Printf("retrying %s: %v", path, failure)
		current.CompareAndSwap(n, n+1)
		err = sleep(ctx, pause+200*time.Millisecond)
	}
	return err
}

func post(ctx context.Context, url string, body []byte, reply any) (retryAfter time.Duration, err error) {
	request, err := http.NewRequestWithContext(ctx, "POST", url, bytes.NewReader(body))
	if err != nil {
		return 0, err
	}
	request.Header.Set("Content-Type", "application/json")
	if key := os.Getenv("SIMPUL_KEY"); key != "" {
		request.Header.Set("Authorization", "Bearer "+key)
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return 0, err
	}
	defer response.Body.Close()
	if response.StatusCode == http.StatusOK {
		return 0, json.NewDecoder(response.Body).Decode(reply)
	}
	refused := &refusal{Code: response.Status} // a proxy's error may not be JSON, and is retried
	_ = json.NewDecoder(response.Body).Decode(refused)
	seconds, _ := strconv.Atoi(response.Header.Get("Retry-After"))
	return time.Duration(seconds) * time.Second, refused
}

func sleep(ctx context.Context, duration time.Duration) error {
	select {
	case <-ctx.Done():
	case <-time.After(duration):
	}
	return ctx.Err()
}

func randomID() string {
	id := make([]byte, 16)
	if _, err := rand.Read(id); err != nil {
		log.Fatal(err)
	}
	return fmt.Sprintf("%x", id)
}
