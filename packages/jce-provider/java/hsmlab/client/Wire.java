package hsmlab.client;

import java.io.Closeable;
import java.io.IOException;

/** A byte stream to hsmlab. One thread may read while another writes. */
public interface Wire extends Closeable {
  void write(byte[] bytes) throws IOException;

  /** Reads into `room` at offset `from`. Returns the number of bytes, or -1 at the end of the stream. */
  int read(byte[] room, int from) throws IOException;
}
