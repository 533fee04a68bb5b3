/* In every library: the digest of its sources and options. c-library.mjs looks for it in the file. */
__attribute__((used)) static const char built_from[] = BUILT_FROM;
