package budget

import (
	"bytes"
	"math"
	"net"
	"os"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/kapi/internal/server/stall"
)

// A slowClient transfers LargeFrame bytes in each period, until it is interrupted.
type slowClient struct {
	period      time.Duration
	interrupted chan struct{}
}

func (c *slowClient) SetDeadline(time.Time) error {
	close(c.interrupted)
	return nil
}

func (c *slowClient) move(data []byte) (int, error) {
	select {
	case <-time.After(c.period * time.Duration(len(data)/LargeFrame)):
		return len(data), nil
	case <-c.interrupted:
		return 0, os.ErrDeadlineExceeded
	}
}

func TestSlowHolderIsEvictedOnlyIfOthersLackItsShare(t *testing.T) {
	const slow, steady = time.Minute, 5*time.Second - 1
	frames := func(b *Budget) { b.frames.line = []*claim{{}} }
	decoded := func(b *Budget) { b.decoded.line = []*claim{{}} }
	shortage := func(b *Budget) { time.AfterFunc(time.Second, func() { b.responses.grant(math.MaxInt32) }) }
	oldShortage := func(b *Budget) { b.responses.grant(math.MaxInt32) }
	data := make([]byte, 3*LargeFrame)
	methods := map[string]func(*testing.T, *Supervisor) error{
		"Write": func(t *testing.T, s *Supervisor) error {
			n, err := s.Write(data)
			if (n == len(data)) != (err == nil) {
				t.Errorf("Write() = %d, %v", n, err)
			}
			return err
		},
		"WriteParts": func(_ *testing.T, s *Supervisor) error {
			return s.WriteParts(net.Buffers{data}, func(step net.Buffers) error {
				_, err := s.Move(step[0])
				return err
			})
		},
	}

	for name, test := range map[string]struct {
		held     shares
		others   func(*Budget)
		period   time.Duration
		transfer Transfer
		want     error
		after    time.Duration
	}{
		"frames":              {shares{frame: 1}, frames, slow, Transfer{}, errHolderStalled, 5 * time.Second},
		"decoded":             {shares{decoded: 1}, decoded, slow, Transfer{}, errHolderStalled, 5 * time.Second},
		"responses":           {shares{response: 1}, shortage, slow, Transfer{}, errHolderStalled, 5 * time.Second},
		"steady":              {shares{frame: 1}, frames, steady, Transfer{}, nil, 3 * steady},
		"no_frame":            {shares{decoded: 1, response: 1}, frames, slow, Transfer{}, nil, 3 * slow},
		"nothing_decoded":     {shares{frame: 1, response: 1}, decoded, slow, Transfer{}, nil, 3 * slow},
		"no_response":         {shares{frame: 1, decoded: 1}, shortage, slow, Transfer{}, nil, 3 * slow},
		"earlier_shortage":    {shares{response: 1}, oldShortage, slow, Transfer{}, nil, 3 * slow},
		"overlap_and_frames":  {shares{response: 1}, frames, slow, Transfer{Overlaps: true}, errHolderStalled, 5 * time.Second},
		"overlap_and_decoded": {shares{frame: 1}, decoded, slow, Transfer{Overlaps: true}, errHolderStalled, 5 * time.Second},
		"limit":               {shares{frame: 1}, decoded, slow, Transfer{Limit: 90 * time.Second}, os.ErrDeadlineExceeded, 90 * time.Second},
	} {
		for method, write := range methods {
			t.Run(name+"/"+method, func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					whole, client := New(32*MiB, 0, 0), &slowClient{test.period, make(chan struct{})}
					a := Account{budget: new(Part).Of(whole), held: test.held}
					test.others(whole)
					test.transfer.Move, test.transfer.Timer = client.move, stall.New(client)
					defer test.transfer.Timer.Release()
					started := time.Now()

					err := write(t, a.Supervise(test.transfer))

					if took := time.Since(started); err != test.want || took != test.after {
						t.Errorf("got %v after %v, want %v after %v", err, took, test.want, test.after)
					}
				})
			})
		}
	}
}

func TestWritePartsMovesEachByteOnceInFullSteps(t *testing.T) {
	var parts net.Buffers
	for i, size := range []int{10, LargeFrame - 10, 0, 7, 2 * LargeFrame, 3} {
		parts = append(parts, bytes.Repeat([]byte{byte(i)}, size))
	}
	want := bytes.Join(parts, nil)
	a, timer := New(0, 0, 0).Open(), stall.New(nil)
	defer timer.Release()

	var got bytes.Buffer
	var steps []int64
	err := a.Supervise(Transfer{Timer: timer}).WriteParts(parts, func(step net.Buffers) error {
		n, err := step.WriteTo(&got)
		steps = append(steps, n)
		return err
	})

	if err != nil || !bytes.Equal(got.Bytes(), want) || !slices.Equal(steps, []int64{LargeFrame, LargeFrame, LargeFrame, 10}) {
		t.Errorf("WriteParts() = %v, in steps of %d bytes, which are intact: %t", err, steps, bytes.Equal(got.Bytes(), want))
	}
}
