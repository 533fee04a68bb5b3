import config from './ava.config.mjs'

/** The tests of ava.config.mjs, as scripts/bundle-tests.mjs packs them. */
export default { ...config, files: ['dist/tests/**/*.test.js'], require: ['./scripts/note-test-time.mjs'] }
