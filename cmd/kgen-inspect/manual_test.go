package main

import (
	"testing"

	"github.com/kgen-go/kgen/cmd/internal/clitest"
)

func TestManual(t *testing.T) { clitest.CheckManual(t, tool) }
