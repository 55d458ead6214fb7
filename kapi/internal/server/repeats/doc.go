// Package repeats limits how often a request may name one item. It touches only requests.
package repeats
