// Package gravest makes one error of several failures. That error matches the failure that a program
// is least likely to ignore, and its text names them all. The package only reads responses and errors.
package gravest

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/kapi/internal/shared/errcodes"
	"github.com/kgen-go/kgen/kapi/internal/shared/fault"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// A gravity ranks an error code by how unlikely a program is to ignore it.
type gravity int

const (
	notAttempted gravity = iota // another code has the reason
	alreadyDone
	notFound
	leftAsItIs // the topic has enough partitions, or the group is in use
	grave
)

func gravityOf(code kerror.Code) gravity {
	switch code {
	case kerror.OperationNotAttempted:
		return notAttempted
	case kerror.TopicAlreadyExists, kerror.ElectionNotNeeded, kerror.NoReassignmentInProgress:
		return alreadyDone
	case kerror.UnknownTopicOrPartition, kerror.UnknownTopicId, kerror.GroupIdNotFound,
		kerror.TransactionalIdNotFound, kerror.ResourceNotFound:
		return notFound
	case kerror.InvalidPartitions, kerror.NonEmptyGroup, kerror.GroupSubscribedToTopic:
		return leftAsItIs
	}
	return grave
}

// Outranks reports whether a program is less likely to ignore the code a than b.
func Outranks(a, b kerror.Code) bool { return gravityOf(a) > gravityOf(b) }

// In returns the first of the gravest codes in resp as an error, and names the others. It returns nil
// if resp has no error code.
func In(resp kwire.Message) error {
	if errcodes.TallyOf(resp).Failed == 0 {
		return nil
	}

	var gravest kreflect.CodeField
	for e := range kreflect.Errors(resp) {
		if gravest.Code == kerror.None || Outranks(e.Code, gravest.Code) {
			gravest = e
		}
		if gravityOf(gravest.Code) == grave {
			break
		}
	}
	if gravest.Code == kerror.None {
		return nil
	}

	item := describeItem(resp, gravest.Path)
	if item != "" {
		item = " (" + item + ")"
	}
	reason := fault.FromCode(gravest.Code, gravest.Message)
	return fmt.Errorf("%s: %s: %w%s%s", resp.Info().Name, gravest.Path, reason, item, otherFailures(resp, gravest.Path))
}

// maxListed limits the other failures that an error names, because a response can have thousands.
const maxListed = 20

// otherFailures describes the codes in resp but the one at the given path, each after a semicolon.
func otherFailures(resp kwire.Message, except string) string {
	var text strings.Builder
	count := 0
	for e := range kreflect.Errors(resp) {
		if e.Path == except {
			continue
		}
		if count++; count <= maxListed {
			fmt.Fprintf(&text, "; also %v (%s)", e.Code, cmp.Or(describeItem(resp, e.Path), e.Path))
		}
	}

	if count > maxListed {
		fmt.Fprintf(&text, "; and %d more", count-maxListed)
	}
	return text.String()
}

// Join is like errors.Join, but wraps only the gravest errors, and keeps just the text of the
// others. A program that ignores one code then cannot miss another failure. It modifies errs.
func Join(errs []error) error {
	errs = slices.DeleteFunc(errs, func(err error) bool { return err == nil })
	var highest gravity
	for _, err := range errs {
		highest = max(highest, gravityOf(fault.Code(err)))
	}

	for i, err := range errs {
		if gravityOf(fault.Code(err)) < highest {
			errs[i] = errors.New(err.Error())
		}
	}
	return errors.Join(errs...)
}
