import { createHash, createPublicKey, verify } from 'node:crypto'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { isSignedBy, leafHash, merkleTree, noteText, parseCheckpoint, readVerifierKey } from '../src/index.ts'
import { parseNote } from '../src/signed-note.ts'
import { tilePath } from '../src/tiles.ts'

const sha256 = (bytes: Uint8Array): Uint8Array => createHash('sha256').update(bytes).digest()
const hex = (bytes: Uint8Array | undefined): string => Buffer.from(bytes ?? []).toString('hex')
const hexes = (hashes: ReadonlyArray<Uint8Array>): ReadonlyArray<string> => hashes.map(hex)

/** The standard test tree of RFC 6962 implementations (google/certificate-transparency, merkle_tree_test.cc). */
const ENTRIES = ['', '00', '10', '2021', '3031', '40414243', '5051525354555657', '606162636465666768696a6b6c6d6e6f']
const ROOTS = [
  'e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855',
  '6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d',
  'fac54203e7cc696cf0dfcb42c92a1d9dbaf70ad9e621f4bd8d98662f00e3c125',
  'aeb6bcfe274b70a14fb067a5e5578264db0fa9b51af5e0ba159158f329e06e77',
  'd37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7',
  '4e3bbb1f7b478dcfe71fb631631519a3bca12c9aefca1612bfce4c13a86264d4',
  '76e67dadbcdf1e10e1b74ddc608abd2f98dfb16fbce75277b5232a127f2087ef',
  'ddb89be403809e325750d3d263cd78929c2942b7942a34b77e122c9594a74c8c',
  '5dc9da79a70659a9ad559cb701ded9a2ab9d823aad2f4960cfe370eff4604328',
]
const tree = merkleTree(
  sha256,
  ENTRIES.map((entry) => Buffer.from(entry, 'hex')),
)

test('the published tree has its published hash at every size', (t) => {
  t.deepEqual(hexes(ROOTS.map((_, size) => tree.rootAt(size))), ROOTS)
})

test('proofs match the figure in RFC 9162, "Example"', (t) => {
  const leaf = (index: number): Uint8Array => leafHash(sha256, Buffer.from(ENTRIES[index] ?? '', 'hex'))
  const over = (...hashes: ReadonlyArray<Uint8Array>): Uint8Array =>
    sha256(Buffer.concat([Uint8Array.of(1), ...hashes]))
  const [a, b, c, d, e, f, j] = [0, 1, 2, 3, 4, 5, 6].map(leaf) as [
    Buffer,
    Buffer,
    Buffer,
    Buffer,
    Buffer,
    Buffer,
    Buffer,
  ]
  const [g, h, i] = [over(a, b), over(c, d), over(e, f)]
  const [k, l] = [over(g, h), over(i, j)]
  t.deepEqual(hexes(tree.inclusionProof(0, 7)), hexes([b, h, l]))
  t.deepEqual(hexes(tree.inclusionProof(3, 7)), hexes([c, g, l]))
  t.deepEqual(hexes(tree.inclusionProof(4, 7)), hexes([f, j, k]))
  t.deepEqual(hexes(tree.inclusionProof(6, 7)), hexes([i, k]))
  t.deepEqual(hexes(tree.consistencyProof(3, 7)), hexes([c, d, g, l]))
  t.deepEqual(hexes(tree.consistencyProof(4, 7)), hexes([l]))
  t.deepEqual(hexes(tree.consistencyProof(6, 7)), hexes([i, j, k]))
})

const verifyEd25519 = (publicKey: Uint8Array, message: Uint8Array, signature: Uint8Array): boolean => {
  const der = Buffer.concat([Buffer.from('302a300506032b6570032100', 'hex'), publicKey])
  return verify(null, message, createPublicKey({ key: der, format: 'der', type: 'spki' }), signature)
}

/** From the documentation of Go's package golang.org/x/mod/sumdb/note. */
const PETER = 'PeterNeumann+c74f20a3+ARpc2QcUPDhMQegwxbzhKqiBfsVkmqq/LDE4izWy10TW'
const SIGNED = `If you think cryptography is the answer to your problem,
then you don't know what your problem is.

— PeterNeumann x08go/ZJkuBS9UG/SffcvIAQxVBtiFupLLr8pAcElZInNIuGUgYN1FFYC2pZSNXgKvqfqdngotpRZb6KE6RyyBwJnAM=
`

test('a published note verifies with its published key, and an altered text does not', (t) => {
  const key = readVerifierKey(sha256, PETER)
  const note = parseNote(SIGNED)
  const other = parseNote(SIGNED.replace('answer', 'cause'))
  if (key === undefined || E.isLeft(note) || E.isLeft(other)) return t.fail()
  t.true(isSignedBy(sha256, verifyEd25519, note.right, key))
  t.false(isSignedBy(sha256, verifyEd25519, other.right, key))
  t.false(isSignedBy(sha256, verifyEd25519, note.right, { ...key, name: 'Peter' }))
  t.is(noteText(note.right), SIGNED)
  t.is(readVerifierKey(sha256, PETER.replace('c74f', 'c74e')), undefined)
})

test('the example checkpoint of the specification is parsed', (t) => {
  const text = `example.com/behind-the-sofa
20852163
CsUYapGGPo4dkMgIAUqom/Xajj7h2fB2MPA3j2jxq2I=

— example.com/behind-the-sofa Az3grlgtzPICa5OS8npVmf1Myq/5IZniMp+ZJurmRDeOoRDe4URYN7u5/Zhcyv2q1gGzGku9nTo+zyWE+xeMcTOAYQ8=
`
  const read = parseCheckpoint(text)
  t.like(E.isRight(read) && read.right.checkpoint, { origin: 'example.com/behind-the-sofa', size: 20_852_163 })
  t.deepEqual(
    parseCheckpoint(text.replace('\n2085', '\n02085')),
    E.left('its second line is not the number of records'),
  )
  t.deepEqual(parseCheckpoint(text.replace('CsUY', 'CsU')), E.left('its third line is not a hash'))
  t.deepEqual(parseCheckpoint(text.slice(0, 90)), E.left('no signature follows the text'))
})

test('tile paths follow the specification', (t) => {
  t.is(tilePath(0, 1_234_067, 256), 'tile/0/x001/x234/067')
  t.is(tilePath('entries', 273, 112), 'tile/entries/273.p/112')
})
