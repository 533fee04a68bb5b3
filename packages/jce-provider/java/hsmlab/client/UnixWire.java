package hsmlab.client;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/** A connection to hsmlab's local Unix socket. */
final class UnixWire implements Wire {
  private final SocketChannel channel;

  UnixWire(Path socket) throws IOException {
    channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
  }

  @Override
  public void write(byte[] bytes) throws IOException {
    ByteBuffer left = ByteBuffer.wrap(bytes);
    while (left.hasRemaining()) channel.write(left);
  }

  @Override
  public int read(byte[] room, int from) throws IOException {
    return channel.read(ByteBuffer.wrap(room, from, room.length - from));
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
