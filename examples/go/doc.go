// Package orders has tests that use hsmlab. Run them with: go test -tags hsmlab
package orders
