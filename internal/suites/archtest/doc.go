// Package archtest tests the source code itself: which package imports which,
// whether exported names have documentation, and when tests read the
// environment. It contains only tests.
package archtest
