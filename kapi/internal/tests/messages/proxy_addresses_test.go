package messages_test

import (
	"reflect"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/private"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kwire"
)

// fillAddresses sets all Host fields in v to "h" and all Port fields to 1. It
// creates one element in each array. It returns pointers to the Port fields.
func fillAddresses(v reflect.Value) (ports []*int32) {
	switch v.Kind() {
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		return fillAddresses(v.Elem())
	case reflect.Slice:
		if v.Type().Elem().Kind() == reflect.Struct {
			v.Set(reflect.MakeSlice(v.Type(), 1, 1))
			return fillAddresses(v.Index(0))
		}
	case reflect.Struct:
		host := v.FieldByName("Host")
		if port := v.FieldByName("Port"); host.Kind() == reflect.String && port.Kind() == reflect.Int32 {
			host.SetString("h")
			port.SetInt(1)
			ports = append(ports, port.Addr().Interface().(*int32))
		}
		for i := range v.NumField() {
			if v.Type().Field(i).IsExported() && v.Type() != reflect.TypeFor[kwire.Tags]() {
				ports = append(ports, fillAddresses(v.Field(i))...)
			}
		}
	}
	return ports
}

// Addresses must find every host with an int32 port in a response, except for the controller
// in UpdateRaftVoter. The other controllers, such as those in DescribeQuorum, have a uint16 port.
func TestAddresses(t *testing.T) {
	total := 0
	for key := range kafka.Key(200) {
		resp, err := kafka.NewResponse(key)
		if err != nil {
			continue
		}

		resp = Received(resp)
		missing := map[*int32]bool{}
		for _, port := range fillAddresses(reflect.ValueOf(resp).Elem()) {
			missing[port] = true
			total++
		}

		if key == kafka.KeyUpdateRaftVoter {
			clear(missing)
		}
		for a := range kapi.Addresses(resp) {
			if *a.Host != "h" || !missing[a.Port] {
				t.Errorf("%s: unexpected address %s:%d", resp.Info().Name, *a.Host, *a.Port)
			}
			delete(missing, a.Port)
		}
		if len(missing) > 0 {
			t.Errorf("Addresses does not find %[2]d addresses in %[1]s", resp.Info().Name, len(missing))
		}
	}
	if total < 8 {
		t.Errorf("found only %d addresses in all responses, want at least 8", total)
	}

	// Addresses must skip a missing coordinator, and stop when the loop does.
	none := &kafka.FindCoordinatorResponse{Coordinators: []kafka.FindCoordinatorResponseCoordinator{
		{NodeId: -1, Port: -1},
		{Host: "a", Port: 1},
		{Host: "b", Port: 2},
	}}
	for a := range kapi.Addresses(none) {
		if *a.Host != "a" {
			t.Errorf("host is %q, want a", *a.Host)
		}
		break
	}
}

func TestAddressesContinuePastNullStructAndFirstList(t *testing.T) {
	resp := &private.LocateResponse{
		Followers: []private.LocateResponseNode{{Host: "a", Port: 1}},
		Observers: []private.LocateResponseNode{{Host: "b", Port: 1}},
	}

	var hosts []string
	for addr := range kapi.Addresses(resp) {
		hosts = append(hosts, *addr.Host)
	}
	if want := []string{"a", "b"}; !slices.Equal(hosts, want) {
		t.Errorf("got hosts %q, want %q", hosts, want)
	}
}

// A gateway forwards FindCoordinator in its client's version, and gets the response in the current fields.
func TestAddressesFindsCoordinatorOfOldVersion(t *testing.T) {
	backend := new(kapi.Server)
	backend.Coordinate(1)
	conn := Serve(t, backend)
	conn.Limits = kapi.Versions{kafka.KeyFindCoordinator: {Lowest: 2, Highest: 2}}
	resp := Must(kapi.DoContext(t.Context(), conn, &kafka.FindCoordinatorRequest{CoordinatorKeys: []string{"g"}}))

	for a := range kapi.Addresses(resp) {
		*a.Host = "gateway"
	}

	if host := resp.Coordinators[0].Host; host != "gateway" {
		t.Errorf("the client would bypass the gateway, and connect to %s", host)
	}
}
