/** Runs Node with its arguments beside servers that stand for AWS and for a shell's endpoint. Each request adds a line to `received`. */
const { spawn } = require('node:child_process')
const events = require('node:events')
const { appendFileSync, readFileSync } = require('node:fs')
const { createServer } = require('node:http')
const { createSecureServer } = require('node:http2')

const answer = ({ headers, url }, response) => {
  appendFileSync('received', `${headers['x-amz-target'] ?? url}\n`)
  response.end('{}')
}
const tls = { key: readFileSync('key.pem'), cert: readFileSync('certificate.pem'), allowHTTP1: true }
const servers = [
  createSecureServer(tls, answer).listen(443, '127.0.0.1'),
  createServer(answer).listen(4566, '127.0.0.1'),
]

void Promise.all(servers.map((server) => events.once(server, 'listening'))).then(() =>
  spawn(process.execPath, process.argv.slice(2), { stdio: 'inherit' }).on('exit', (code) => process.exit(code ?? 1)),
)
