"""Bug: it connects once. After a lost session it answers 503 until it is restarted."""

from cryptoki import sign
from retry import retry
from serving import connect, serve

session, key = retry(connect)
serve(lambda: sign(session, key, b"order 1"))
