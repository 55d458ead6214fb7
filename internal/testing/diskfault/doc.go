// Package diskfault imitates file systems on which some system calls fail. It works only on Linux.
package diskfault
