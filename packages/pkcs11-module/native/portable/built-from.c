/* Embeds the digest of the sources and options in every library. c-library.mjs searches the file for it. */
__attribute__((used)) static const char built_from[] = BUILT_FROM;
