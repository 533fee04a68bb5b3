// Checks hsmlab's provable audit logs with the packages that check the log of Go's modules. None of this is hsmlab's code.
//
//	tlog-check record KEY PROOF           a record is in the log
//	tlog-check growth KEY OLD PROOF       the log has only grown since the checkpoint OLD
//	tlog-check folder KEY FOLDER          tiles and entries agree with the checkpoint
//	tlog-check version                    the release of Go that built it
package main

import (
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"

	"golang.org/x/mod/sumdb/note"
	"golang.org/x/mod/sumdb/tlog"
)

func must(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func read(path string) string {
	text, err := os.ReadFile(path)
	must(err)
	return string(text)
}

func hashes(lines []string) (all []tlog.Hash) {
	for _, line := range lines {
		hash, err := tlog.ParseHash(line)
		must(err)
		all = append(all, hash)
	}
	return all
}

// A checkpoint, once its signature is verified.
func open(key, text string) tlog.Tree {
	verifier, err := note.NewVerifier(key)
	must(err)
	signed, err := note.Open([]byte(text), note.VerifierList(verifier))
	must(err)
	lines := strings.Split(signed.Text, "\n")
	if lines[0] != verifier.Name() {
		must(fmt.Errorf("the origin is %q", lines[0]))
	}
	size, err := strconv.ParseInt(lines[1], 10, 64)
	must(err)
	return tlog.Tree{N: size, Hash: hashes(lines[2:3])[0]}
}

func number(line, word string) int64 {
	value, err := strconv.ParseInt(strings.TrimPrefix(line, word+" "), 10, 64)
	must(err)
	return value
}

func checkRecord(key, proof string) {
	head, checkpoint, _ := strings.Cut(proof, "\n\n")
	lines := strings.Split(head, "\n")
	record, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(lines[1], "extra "))
	must(err)
	tree := open(key, checkpoint)
	must(tlog.CheckRecord(hashes(lines[3:]), tree.N, tree.Hash, number(lines[2], "index"), tlog.RecordHash(record)))
	fmt.Println(string(record))
}

func checkGrowth(key, old, proof string) {
	head, checkpoint, _ := strings.Cut(proof, "\n\n")
	lines := strings.Split(head, "\n")
	older, newer := open(key, old), open(key, checkpoint)
	if number(lines[0], "old") != older.N {
		must(fmt.Errorf("the proof is for another checkpoint"))
	}
	must(tlog.CheckTree(hashes(lines[1:]), newer.N, newer.Hash, older.N, older.Hash))
	fmt.Println(older.N, newer.N)
}

// The tiles in a folder. Go's own paths name the height of tiles, which is always 8 here.
type folder string

func (f folder) path(tile tlog.Tile) string {
	return filepath.Join(string(f), strings.Replace(tile.Path(), "tile/8/", "tile/", 1))
}

func (f folder) Height() int                     { return 8 }
func (f folder) SaveTiles([]tlog.Tile, [][]byte) {}
func (f folder) ReadTiles(tiles []tlog.Tile) (data [][]byte, err error) {
	for _, tile := range tiles {
		content, err := os.ReadFile(f.path(tile))
		if err != nil {
			return nil, err
		}
		data = append(data, content)
	}
	return data, nil
}

func checkFolder(key string, f folder) {
	tree := open(key, read(filepath.Join(string(f), "checkpoint")))
	reader := tlog.TileHashReader(tree, f)
	for n := int64(0); n < tree.N; {
		width := int(min(256, tree.N-n))
		path := f.path(tlog.Tile{H: 8, L: 0, N: n / 256, W: width})
		bundle := []byte(read(strings.Replace(path, "tile/0/", "tile/entries/", 1)))
		for ; len(bundle) > 0; n++ {
			end := 2 + int(binary.BigEndian.Uint16(bundle))
			stored, err := reader.ReadHashes([]int64{tlog.StoredHashIndex(0, n)})
			must(err)
			if stored[0] != tlog.RecordHash(bundle[2:end]) {
				must(fmt.Errorf("record %d is another", n))
			}
			bundle = bundle[end:]
		}
	}
	fmt.Println(tree.N)
}

func min(a, b int64) int64 {
	if a < b {
		return a
	}
	return b
}

func main() {
	switch given := os.Args[1:]; {
	case len(given) == 3 && given[0] == "record":
		checkRecord(given[1], read(given[2]))
	case len(given) == 4 && given[0] == "growth":
		checkGrowth(given[1], read(given[2]), read(given[3]))
	case len(given) == 3 && given[0] == "folder":
		checkFolder(given[1], folder(given[2]))
	case len(given) == 1 && given[0] == "version":
		fmt.Println(runtime.Version())
	default:
		must(fmt.Errorf("usage: tlog-check record KEY PROOF | growth KEY OLD PROOF | folder KEY FOLDER"))
	}
}
