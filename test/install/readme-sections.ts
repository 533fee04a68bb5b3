import { sectionOf } from '../support/page.ts'
import { read } from '../support/repository.ts'

/** The README's demonstrations. readme.int.test.ts runs the story, compose-start.long.ts the containers, and start-pages.long.ts the search. */
export const STORY = 'Follow a key through an outage'
export const COMPOSE = 'Run it as containers'
export const SEARCH = 'Find a bug that loses a key'

/** HSM ids, and the two zones that may generate the key. */
export const VARYING = /hsm-[a-z2-7]{11}|us-east-1[ac]/g

/** The story, with the wait that its text asks for. */
export const story = (): string =>
  sectionOf(read('README.md'), STORY).replace(
    '$ hsmlab events',
    '$$ until hsmlab events --key orders | grep -q "from peer"; do sleep 0.5; done\n$&',
  )
