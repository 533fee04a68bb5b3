package hsmlab.client;

import java.io.IOException;

/** The location of an hsmlab instance, and this program's settings for it. */
public interface Place {
  Wire open() throws IOException;

  Settings settings();
}
