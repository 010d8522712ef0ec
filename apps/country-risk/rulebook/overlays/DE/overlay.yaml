# yaml-language-server: $schema=../../rulebook.schema.json
# Applies to returns by German authorities, on top of the core. Covers what these sources say, and no more of German law.
kind: overlay
state: DE
title: 'Germany: a child is handed over, not only expected'
strengthens:
  - code: SG-32
    reason: >-
      Before an unaccompanied child is removed the authority has to make certain that the child will in fact be handed over to a family
      member, a guardian or a suitable facility in the State of return. That somebody agreed to receive the child is not enough: the plan
      of the journey says who meets the child.
    alsoMet: >-
      is(f.arrivalMet, ['yes']) && ev('EV-22')
    sources:
      - { instrument: DE AufenthG, article: '58(1a)' }
bibliography:
  DE AufenthG: { title: 'Germany, Residence Act (Aufenthaltsgesetz)' }
