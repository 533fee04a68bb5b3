"""Resolves every host to the stand-in, whatever the variables are."""

import socket

resolve = socket.getaddrinfo
socket.getaddrinfo = lambda host, *args, **options: resolve("127.0.0.1", *args, **options)
