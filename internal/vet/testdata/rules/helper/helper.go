// Package helper is a dependency of the checked package.
package helper

import "github.com/kgen-go/kgen/gen/kafka"

// Unchecked loses a default, but this package does not match the pattern.
var Unchecked = kafka.CreateTopicsRequest{ValidateOnly: true}

func SetTimeout(req *kafka.CreateTopicsRequest) error {
	req.TimeoutMs = 5
	return nil
}

func Log(req *kafka.CreateTopicsRequest) { println(req.TimeoutMs) }
