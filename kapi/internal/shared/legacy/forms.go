package legacy

import (
	"reflect"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kwire"
)

// unlistedNames returns the names that req has in its legacy list but not in its current
// one. It returns nil unless the type of req has both lists.
func (form *apiForm) unlistedNames(req kwire.Message) []string {
	if form.listFrom() == 0 || form.singleItem {
		return nil
	}
	legacy := byname.Field(req, form.replaced)
	if !byname.IsSet(legacy) || conversionFor(req, form.listFrom()-1).toLegacy == nil {
		return nil
	}

	listed := map[string]bool{}
	for _, e := range apis.Of(req).Items.Request.Entries(req) {
		if e.Key().TopicID != (kwire.UUID{}) {
			return nil // the names may be a fallback for the same topics, listed by ID
		}
		listed[e.Key().Name] = true
	}

	var names []string
	for i := range legacy.Len() {
		if name := legacy.Index(i).String(); !listed[name] {
			names = append(names, name)
		}
	}
	return names
}

// An apiForm describes the versions of an API that use different fields.
type apiForm struct {
	before            int16  // the first version with the current fields
	replaced          string // the request field that a list has replaced, if any
	singleItem        bool   // a legacy request holds only one element of that list
	nullInLiteral     string // a legacy request list in which null asks for everything
	request, response conversion
}

// A conversion translates one message. Both functions modify m and may be nil.
type conversion struct {
	list       string // the affected list in the current form
	toLegacy   func(m, list reflect.Value) (fits bool)
	fromLegacy func(m, list reflect.Value)
}

var (
	legacyFindCoordinator = apiForm{
		before:     4,
		replaced:   "Key",
		singleItem: true,
		request:    conversion{"CoordinatorKeys", unwrapKey, wrapKey},
		response:   conversion{"Coordinators", unwrapResult, wrapElement},
	}
	legacyOffsetFetch = apiForm{
		before:        8,
		replaced:      "GroupId",
		singleItem:    true,
		nullInLiteral: "Topics",
		request:       conversion{"Groups", unwrapElement, wrapGroup},
		response:      conversion{"Groups", unwrapResult, wrapElement},
	}
	legacyLeaveGroup = apiForm{
		before:     3,
		replaced:   "MemberId",
		singleItem: true,
		request:    conversion{"Members", unwrapMember, wrapElement},
		response:   conversion{"Members", unwrapErrorCode, nil},
	}
	legacyDeleteTopics = apiForm{
		before:   6,
		replaced: "TopicNames",
		request:  conversion{"Topics", toTopicNames, fromTopicNames},
	}
	legacyListOffsets = apiForm{
		before:   1,
		request:  conversion{"Topics", toMaxNumOffsets, nil},
		response: conversion{"Topics", toOldStyleOffsets, fromOldStyleOffsets},
	}
	legacyListConfigResources = apiForm{
		before:  1,
		request: conversion{"ResourceTypes", toClientMetrics, fromClientMetrics},
	}
	legacyMetadata        = apiForm{before: 1, request: conversion{"Topics", toEmptyTopics, fromEmptyTopics}}
	legacyDescribeConfigs = apiForm{before: 1, response: conversion{"Results", toIsDefault, fromIsDefault}}
)

// listFrom returns the version in which a list replaced the legacy fields, or 0.
func (form *apiForm) listFrom() int16 {
	if form == nil || form.replaced == "" {
		return 0
	}
	return form.before
}

// formByKey returns nil for an API that has the same fields in all versions.
func formByKey(key kafka.Key) *apiForm {
	switch key {
	case kafka.KeyListOffsets:
		return &legacyListOffsets
	case kafka.KeyOffsetFetch:
		return &legacyOffsetFetch
	case kafka.KeyLeaveGroup:
		return &legacyLeaveGroup
	case kafka.KeyDeleteTopics:
		return &legacyDeleteTopics
	case kafka.KeyMetadata:
		return &legacyMetadata
	case kafka.KeyFindCoordinator:
		return &legacyFindCoordinator
	case kafka.KeyDescribeConfigs:
		return &legacyDescribeConfigs
	case kafka.KeyListConfigResources:
		return &legacyListConfigResources
	}
	return nil
}

// formOf is like formByKey, but also returns nil for a private API that reuses the key.
func formOf(m kwire.Message) *apiForm {
	key := kafka.Key(m.Info().APIKey)
	if form := formByKey(key); form != nil && apis.BelongsTo(m, key) {
		return form
	}
	return nil
}

// ReplacedField returns the field that a list has replaced in the requests of the API of m, and the
// version in which it did. It returns "" and 0 if there is none.
func ReplacedField(m kwire.Message) (name string, listFrom int16) {
	if form := formOf(m); form.listFrom() > 0 {
		return form.replaced, form.before
	}
	return "", 0
}

// ListFrom returns the version of ReplacedField.
func ListFrom(m kwire.Message) int16 { return formOf(m).listFrom() }

// HoldsOneItem reports whether a request of the API of m has only one item in versions before ListFrom.
func HoldsOneItem(m kwire.Message) bool {
	form := formOf(m)
	return form != nil && form.singleItem
}
