import test from 'ava'
import { html } from '../src/index.ts'

test('the html template escapes interpolated values unless they are markup', (t) => {
  t.is(html`<b>${'<&>"'}${html`<i>${1.234}</i>`}</b>`.markup, '<b>&lt;&amp;&gt;&quot;<i>1.23</i></b>')
})
