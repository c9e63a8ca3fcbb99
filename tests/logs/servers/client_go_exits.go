// SPDX-License-Identifier: GPL-3.0-or-later

// Stops or kills the holder of a lease, for client_go.py. The mock store is in tests/adapters/client_go_lease.go.
package lease

import (
	"context"
	"flag"
	"fmt"
	"math/rand"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/client-go/tools/leaderelection"
)

var (
	leaseDuration   = flag.Duration("leader-elect-lease-duration", 15*time.Second, "LeaseDuration")
	renewDeadline   = flag.Duration("leader-elect-renew-deadline", 10*time.Second, "RenewDeadline")
	retryPeriod     = flag.Duration("leader-elect-retry-period", 2*time.Second, "RetryPeriod")
	releaseOnCancel = flag.Bool("ReleaseOnCancel", false, "whether a stopped holder releases the lease")
)

// timeExit cancels the holder's context, and returns the time until another candidate leads.
// A killed holder is cut off first, so that no further request reaches the store.
func timeExit(t *testing.T, killed bool) time.Duration {
	state := &cluster{}
	stop := map[string]context.CancelFunc{}
	var running sync.WaitGroup
	defer running.Wait()
	for i := range candidates {
		own := &lock{cluster: state, name: fmt.Sprint(i)}
		elector, err := leaderelection.NewLeaderElector(leaderelection.LeaderElectionConfig{
			Lock: own, LeaseDuration: *leaseDuration, RenewDeadline: *renewDeadline, RetryPeriod: *retryPeriod,
			ReleaseOnCancel: *releaseOnCancel,
			Callbacks: leaderelection.LeaderCallbacks{
				OnStartedLeading: func(context.Context) { own.note(true) },
				OnStoppedLeading: func() {},
			},
		})
		if err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithCancel(context.Background())
		defer cancel()
		stop[own.name] = cancel
		running.Go(func() { elector.Run(ctx) })
	}

	// The candidates start together, and need some polls to drift apart.
	warmUp := *retryPeriod * 15
	time.Sleep(warmUp + time.Duration(rand.Int63n(int64(warmUp))))
	state.Lock()
	if killed {
		state.cutOff = state.first
	}
	stop[state.first]()
	state.Unlock()
	exitedAt := time.Now()

	time.Sleep(*leaseDuration + warmUp)
	state.Lock()
	defer state.Unlock()
	if state.started.Before(exitedAt) {
		t.Fatal("the holder was replaced before its exit, or not at all")
	}
	return state.started.Sub(exitedAt)
}

func TestExits(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fmt.Println("RESULT leader-stopped", timeExit(t, false).Seconds())
		fmt.Println("RESULT leader-killed", timeExit(t, true).Seconds())
	})
}
