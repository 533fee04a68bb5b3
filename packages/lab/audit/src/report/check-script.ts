/** A script that checks a log's folder without hsmlab, using Python 3 and OpenSSL 3. It is printed in the report. */
export const CHECK_SCRIPT = `# python3 check.py FOLDER KEY
import base64, hashlib, pathlib, subprocess, sys, tempfile

folder, key = pathlib.Path(sys.argv[1]), sys.argv[2]
text, signature = (folder / 'checkpoint').read_text('utf-8').rsplit('\\n\\n', 1)
origin, size, root = text.split('\\n')[:3]

# The signature: Ed25519 over the text (c2sp.org/signed-note).
with tempfile.TemporaryDirectory() as place:
    files = {
        'text': (text + '\\n').encode(),
        'signature': base64.b64decode(signature.split()[2])[4:],
        'key': bytes.fromhex('302a300506032b6570032100') + base64.b64decode(key.split('+', 2)[2])[1:],
    }
    for name, content in files.items():
        pathlib.Path(place, name).write_bytes(content)
    words = 'pkeyutl -verify -rawin -in text -sigfile signature -pubin -keyform DER -inkey key'
    subprocess.run(['openssl', *words.split()], cwd=place, check=True)
assert origin == key.split('+')[0], 'this is the key of another log'

# The records (c2sp.org/tlog-tiles).
def place_of(n, mark=''):
    return (place_of(n // 1000, 'x') + '/' if n >= 1000 else '') + mark + '%03d' % (n % 1000)

records = []
for start in range(0, int(size), 256):
    count = min(256, int(size) - start)
    name = place_of(start // 256) + ('' if count == 256 else '.p/%d' % count)
    data = (folder / 'tile/entries' / name).read_bytes()
    while data:
        end = 2 + int.from_bytes(data[:2], 'big')
        records.append(data[2:end])
        data = data[end:]

# The root of the Merkle tree over them (RFC 9162, section 2.1.1).
def sha256(data):
    return hashlib.sha256(data).digest()

def tree(leaves):
    if len(leaves) < 2:
        return leaves[0] if leaves else sha256(b'')
    split = 1 << ((len(leaves) - 1).bit_length() - 1)
    return sha256(b'\\x01' + tree(leaves[:split]) + tree(leaves[split:]))

assert tree([sha256(b'\\x00' + record) for record in records]) == base64.b64decode(root), 'the records were changed'
print('%s: all %s records are those that were signed' % (origin, size))
`
