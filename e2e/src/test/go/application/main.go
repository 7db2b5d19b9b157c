// Runs several small applications with etcd's Go client, for TroubleMatrixIT. Each holds a lock, watches a key, and writes and reads it.
//
// Usage: application COUNT ENDPOINT...
//
// It prints "ready" when all of them run. At SIGTERM it prints the locks lost, the events missed, and the longest time in milliseconds
// for which a request had to be repeated.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"os/signal"
	"strconv"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

const (
	ttlSeconds     = 10
	requestTimeout = time.Second
	requestPause   = 200 * time.Millisecond
	retryPause     = 50 * time.Millisecond
	// Longer than the client needs to detect a silent member with its pings.
	eventTimeout = 20 * time.Second
)

type application struct {
	client  *clientv3.Client
	key     string
	session *concurrency.Session
	mutex   *concurrency.Mutex
	// The number of the key's versions that the watch has delivered in order.
	watched      atomic.Int64
	longestPause time.Duration
}

func start(key string, endpoints []string) *application {
	client, err := clientv3.New(clientv3.Config{
		Endpoints:            endpoints,
		DialKeepAliveTime:    10 * time.Second, // gRPC's minimum
		DialKeepAliveTimeout: 2 * time.Second,
	})
	check(err)
	a := &application{client: client, key: key}
	// Once all endpoints are connected, the streams go to a random one.
	time.Sleep(requestPause)
	revision := a.read().Header.Revision
	a.retry(func(context.Context) (err error) {
		a.session, err = concurrency.NewSession(client, concurrency.WithTTL(ttlSeconds))
		return err
	})
	a.mutex = concurrency.NewMutex(a.session, key+"-lock")
	a.retry(a.mutex.Lock)
	go a.watch(revision + 1)
	a.longestPause = 0
	return a
}

// The client closes a watch whose member has no leader, so the application opens it again, as Kubernetes does.
func (a *application) watch(revision int64) {
	for {
		ctx, cancel := context.WithCancel(clientv3.WithRequireLeader(context.Background()))
		for response := range a.client.Watch(ctx, a.key, clientv3.WithRev(revision)) {
			for _, event := range response.Events {
				a.watched.CompareAndSwap(event.Kv.Version-1, event.Kv.Version)
				revision = event.Kv.ModRevision + 1
			}
		}
		cancel()
		time.Sleep(retryPause)
	}
}

func (a *application) retry(request func(context.Context) error) {
	began := time.Now()
	for {
		ctx, cancel := context.WithTimeout(context.Background(), requestTimeout)
		err := request(ctx)
		cancel()
		if err == nil {
			a.longestPause = max(a.longestPause, time.Since(began))
			return
		}
		time.Sleep(retryPause)
	}
}

func (a *application) get(key string) (response *clientv3.GetResponse) {
	a.retry(func(ctx context.Context) (err error) {
		response, err = a.client.Get(ctx, key)
		return err
	})
	return response
}

func (a *application) read() *clientv3.GetResponse {
	return a.get(a.key)
}

// Returns the locks lost and the events missed.
func (a *application) run(ctx context.Context) (lost, missed int64) {
	var written int64
	for written == 0 || ctx.Err() == nil {
		a.retry(func(ctx context.Context) error {
			_, err := a.client.Put(ctx, a.key, "")
			return err
		})
		written = a.read().Kvs[0].Version
		time.Sleep(requestPause)
	}
	select {
	case <-a.session.Done():
		lost = 1
	default:
		lost = 1 - a.get(a.mutex.Key()).Count
	}
	for deadline := time.Now().Add(eventTimeout); a.watched.Load() < written && time.Now().Before(deadline); {
		time.Sleep(retryPause)
	}
	return lost, max(0, written-a.watched.Load())
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func main() {
	count, err := strconv.Atoi(os.Args[1])
	check(err)
	ctx, _ := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	var started, finished sync.WaitGroup
	var results sync.Mutex
	var lost, missed int64
	var longestPause time.Duration
	started.Add(count)
	for i := range count {
		finished.Go(func() {
			a := start(fmt.Sprintf("go-%d-%d", time.Now().UnixNano(), i), os.Args[2:])
			started.Done()
			locks, events := a.run(ctx)
			results.Lock()
			defer results.Unlock()
			lost, missed, longestPause = lost+locks, missed+events, max(longestPause, a.longestPause)
		})
	}
	started.Wait()
	fmt.Println("ready")
	finished.Wait()
	fmt.Println("result", lost, missed, longestPause.Milliseconds())
}
