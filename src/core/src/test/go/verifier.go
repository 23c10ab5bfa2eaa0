// Verifier checks a signed log with golang.org/x/mod/sumdb. It only splits the C2SP files:
// notes, tile paths, tree hashes and proofs are checked by that library and by crypto/ed25519.
//
//	verifier [flags] log                       the head, and every bundle and tile that a cut has left
//	verifier [flags] receipt FILE
//	verifier [flags] consistency OLD NEW PROOF two heads, and one base64 hash on each line
//
// It prints "accepted: …" or "rejected: …". It fails only if it cannot reach a verdict.
package main

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"flag"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"golang.org/x/mod/sumdb/note"
	"golang.org/x/mod/sumdb/tlog"
)

const (
	tileHeight = 8
	tileWidth  = 1 << tileHeight
)

var (
	logKey        = flag.String("key", "", "the log's vkey")
	witnessKeys   = flag.String("witnesses", "", "the witnesses' vkeys, separated by spaces")
	quorum        = flag.Int("quorum", 0, "how many of them must have cosigned")
	prefix        = flag.String("url", "", "the log's prefix, for files that the working directory lacks")
	authorization = flag.String("authorization", "", "the header of that name")
)

func main() {
	flag.Parse()
	switch flag.Arg(0) {
	case "log":
		fmt.Println("accepted:", checkLog())
	case "receipt":
		fmt.Println("accepted:", checkReceipt(string(read(flag.Arg(1)))))
	case "consistency":
		older, newer := openHead(read(flag.Arg(1))), openHead(read(flag.Arg(2)))
		proof := parseHashes(strings.Fields(string(read(flag.Arg(3)))))
		check("consistency", tlog.CheckTree(proof, newer.N, newer.Hash, older.N, older.Hash))
		fmt.Println("accepted:", older.N, "to", newer.N)
	default:
		log.Fatalf("unknown command %q", flag.Arg(0))
	}
}

func require(holds bool, cause string) {
	if !holds {
		fmt.Println("rejected:", cause)
		os.Exit(0)
	}
}

func check(what string, err error) {
	require(err == nil, fmt.Sprint(what, ": ", err))
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func read(path string) []byte {
	data, found := find(path)
	if !found {
		log.Fatalf("%s is gone", path)
	}
	return data
}

// find reads a file that may be pruned. It keeps what it downloads, so that a test can tamper with it.
func find(path string) ([]byte, bool) {
	if data, err := os.ReadFile(path); !os.IsNotExist(err) {
		return must(data, err), true
	}
	if *prefix == "" {
		return nil, false
	}
	request := must(http.NewRequest("GET", *prefix+"/"+path, nil))
	request.Header.Set("Authorization", *authorization)
	response := must(http.DefaultClient.Do(request))
	defer response.Body.Close()
	data := must(io.ReadAll(response.Body))
	if response.StatusCode == http.StatusGone {
		return nil, false
	}
	if response.StatusCode != http.StatusOK {
		log.Fatalf("%s: %s: %s", path, response.Status, data)
	}
	must(path, os.MkdirAll(filepath.Dir(path), 0o700))
	return must(data, os.WriteFile(path, data, 0o600)), true
}

// A cosigner is a note.Verifier for c2sp.org/tlog-cosignature, which the library lacks.
type cosigner struct {
	name     string
	typedKey []byte
}

func (c cosigner) Name() string { return c.name }

func (c cosigner) KeyHash() uint32 {
	sum := sha256.Sum256(append([]byte(c.name+"\n\x04"), c.typedKey[1:]...))
	return binary.BigEndian.Uint32(sum[:])
}

func (c cosigner) Verify(text, signature []byte) bool {
	if len(signature) != 8+ed25519.SignatureSize {
		return false
	}
	signed := fmt.Sprintf("cosignature/v1\ntime %d\n%s", binary.BigEndian.Uint64(signature), text)
	return ed25519.Verify(c.typedKey[1:], []byte(signed), signature[8:])
}

func openHead(signed []byte) tlog.Tree {
	signer := must(note.NewVerifier(*logKey))
	verifiers := []note.Verifier{signer}
	_, err := note.Open(signed, note.VerifierList(signer))
	check("head", err)
	for _, vkey := range strings.Fields(*witnessKeys) {
		parts := strings.SplitN(vkey, "+", 3)
		verifiers = append(verifiers, cosigner{parts[0], must(base64.StdEncoding.DecodeString(parts[2]))})
	}
	head, err := note.Open(signed, note.VerifierList(verifiers...))
	check("cosignature", err)
	require(len(head.Sigs)-1 >= *quorum, "too few witnesses")

	// ParseTree knows only the name of Go's own log.
	name, rest, _ := strings.Cut(head.Text, "\n")
	require(name == signer.Name(), "head of another log")
	tree, err := tlog.ParseTree([]byte("go.sum database tree\n" + rest))
	check("head", err)
	return tree
}

func parseHashes(lines []string) (hashes []tlog.Hash) {
	for _, line := range lines {
		hash, err := tlog.ParseHash(line)
		check("hash", err)
		hashes = append(hashes, hash)
	}
	return hashes
}

// cut splits off a byte string that follows its length in two bytes.
func cut(data []byte) (item, rest []byte) {
	require(len(data) >= 2, "truncated length")
	end := 2 + int(binary.BigEndian.Uint16(data))
	require(len(data) >= end, "truncated entry")
	return data[2:end], data[end:]
}

func tilePath(tile tlog.Tile) string {
	return strings.NewReplacer("tile/8/data/", "tile/entries/", "tile/8/", "tile/").Replace(tile.Path())
}

// tilesOf lists the full tiles, and the widest partial tile of each level.
func tilesOf(size int64) (tiles []tlog.Tile) {
	for _, tile := range tlog.NewTiles(tileHeight, 0, size) {
		if tile.W == 1<<tileHeight || tile.N<<tileHeight+int64(tile.W) == size>>(tileHeight*tile.L) {
			tiles = append(tiles, tile)
		}
	}
	return tiles
}

// A rebuiltTree has the hashes that were computed from bundles, and takes those below the cut from tiles.
type rebuiltTree struct {
	size, first int64
	computed    []tlog.Hash
}

func (tree *rebuiltTree) ReadHashes(indexes []int64) (hashes []tlog.Hash, err error) {
	skipped := tlog.StoredHashIndex(0, tree.first)
	for _, index := range indexes {
		if index >= skipped {
			hashes = append(hashes, tree.computed[index-skipped])
			continue
		}
		tile := tlog.TileForIndex(tileHeight, index)
		tile.W = tileWidth
		if rest := tree.size>>(tileHeight*tile.L) - tile.N*tileWidth; rest < tileWidth {
			tile.W = int(rest)
		}
		hash, err := tlog.HashFromTile(tile, read(tilePath(tile)), index)
		check(tilePath(tile), err)
		hashes = append(hashes, hash)
	}
	return hashes, nil
}

// readBundles goes backwards, so that what it gets has no gap even if the log is cut meanwhile.
func readBundles(tiles []tlog.Tile) (first int64, leaves map[int64][]byte) {
	leaves = map[int64][]byte{}
	for i := len(tiles) - 1; i >= 0; i-- {
		tile := tiles[i]
		if tile.L > 0 {
			continue
		}
		tile.L = -1
		bundle, found := find(tilePath(tile))
		if !found {
			if tile.W < tileWidth {
				log.Fatalf("%s is gone; try a later head", tilePath(tile))
			}
			if first == 0 {
				first = (tile.N + 1) * tileWidth
			}
			continue
		}
		require(first == 0, "gap after "+tilePath(tile))
		for n := 0; n < tile.W; n++ {
			leaves[tile.N*tileWidth+int64(n)], bundle = cut(bundle)
		}
		require(len(bundle) == 0, tilePath(tile))
	}
	return first, leaves
}

// checkLog rebuilds the tree from the bundles, and compares every tile with it.
// tlog.TileHashReader would not do: in version 0.7.0 it leaves some full tiles unchecked.
func checkLog() string {
	head := openHead(read("checkpoint"))
	tiles := tilesOf(head.N)
	first, leaves := readBundles(tiles)
	tree := &rebuiltTree{size: head.N, first: first}
	for n := first; n < head.N; n++ {
		tree.computed = append(tree.computed, must(tlog.StoredHashes(n, leaves[n], tree))...)
	}
	require(must(tlog.TreeHash(head.N, tree)) == head.Hash, "bundles give another root")
	// From the top, so that a tile below the cut is compared with one that is checked.
	for i := len(tiles) - 1; i >= 0; i-- {
		tile := tiles[i]
		if (tile.N+1)<<(tileHeight*(tile.L+1)) > first {
			require(bytes.Equal(read(tilePath(tile)), must(tlog.ReadTileData(tile, tree))), tilePath(tile))
		} else if data, kept := find(tilePath(tile)); kept {
			above := must(tree.ReadHashes([]int64{tlog.StoredHashIndex(tileHeight*(tile.L+1), tile.N)}))
			require(len(data) == tileWidth*tlog.HashSize && rootOf(data) == above[0], tilePath(tile))
		}
	}
	if first > 0 {
		return fmt.Sprintf("%d; entries 0 to %d are cut and were not checked", head.N, first-1)
	}
	return fmt.Sprint(head.N)
}

func rootOf(hashes []byte) tlog.Hash {
	if len(hashes) == tlog.HashSize {
		return *(*tlog.Hash)(hashes)
	}
	return tlog.NodeHash(rootOf(hashes[:len(hashes)/2]), rootOf(hashes[len(hashes)/2:]))
}

// checkReceipt returns the index, and the payload if there is one.
func checkReceipt(receipt string) string {
	proof, head, _ := strings.Cut(receipt, "\n\n")
	lines := strings.Split(proof, "\n")
	require(len(lines) >= 3 && lines[0] == "c2sp.org/tlog-proof@v1" &&
		strings.HasPrefix(lines[1], "extra ") && strings.HasPrefix(lines[2], "index "), "not a receipt")
	extra, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(lines[1], "extra "))
	check("extra", err)
	index, err := strconv.ParseInt(strings.TrimPrefix(lines[2], "index "), 10, 64)
	check("index", err)

	tree := openHead([]byte(head))
	leaf, body := cut(extra)
	check("inclusion", tlog.CheckRecord(parseHashes(lines[3:]), tree.N, tree.Hash, index, tlog.RecordHash(leaf)))
	if len(body) == 0 {
		return fmt.Sprint(index)
	}
	_, payload := cut(body)
	size, digest := sizeAndDigest(leaf)
	sum := sha256.Sum256(body[2:])
	require(size == uint64(len(payload)) && bytes.Equal(digest, sum[:]), "payload")
	return fmt.Sprintf("%d %s", index, payload)
}

// sizeAndDigest walks the CBOR of [node, incarnation, version, time, [1, sequence, type, size, digest, …]]
// up to its first byte string.
func sizeAndDigest(leaf []byte) (size uint64, digest []byte) {
	const byteString, text = 2, 3
	for in := bytes.NewBuffer(leaf); ; {
		head := must(in.ReadByte())
		value := uint64(head & 31)
		if value >= 24 {
			digits := in.Next(1 << (value - 24))
			value = binary.BigEndian.Uint64(append(make([]byte, 8-len(digits)), digits...))
		}
		switch head >> 5 {
		case byteString:
			return size, in.Next(int(value))
		case text:
			in.Next(int(value))
		default:
			size = value
		}
	}
}
