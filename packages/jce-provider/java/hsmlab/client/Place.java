package hsmlab.client;

import java.io.IOException;

/** The location of an hsmlab instance, and this program's settings for it. */
public interface Place {
  Wire open() throws IOException;

  Settings settings();

  /** The place to try after the first connection has failed, or `null`. */
  default Place insteadAfter(IOException failure) {
    return null;
  }
}
