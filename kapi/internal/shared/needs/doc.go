// Package needs finds the versions that preserve the meaning of a request. It only reads messages.
package needs
