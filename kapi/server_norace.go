//go:build !race

package kapi

const raceDetector = false
