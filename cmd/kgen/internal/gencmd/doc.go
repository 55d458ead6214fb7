// Package gencmd implements kgen generate, init and model.
package gencmd
