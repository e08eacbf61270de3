format: '1'
properties:
  stonith-enabled: 'false'
  no-quorum-policy: freeze
resource-defaults:
  resource-stickiness: '10'
operation-defaults: {}
nodes:
  - name: node1
    attributes:
      rack: '8'
  - {name: io1, type: remote}
resources:
  - group: pair
    members:
      - primitive: a
        agent: ocf:external:PVFS2-notify
        parameters:
          title: Café & <bar>
          password: lrm://
        operations:
          - {name: monitor, interval: 10s, timeout: 20s}
      - primitive: b
        agent: ocf:external:PVFS2-notify
        parameters:
          title: lrm://
  - clone: copies
    members:
      - {primitive: cp, agent: 'ocf:external:PVFS2-notify'}
  - primitive: 'off'
    agent: ocf:external:PVFS2-notify
    meta:
      target-role: Stopped
  - primitive: plugged
    agent: ocf:demo:Rollout
    operations:
      - {name: start, interval: 0s, timeout: 20s}
      - {name: stop, interval: 0s, timeout: 20s}
      - {name: monitor, interval: 10s, timeout: 20s}
constraints:
  - {location: home, rsc: pair, node: node1, score: '50'}
  - {order: pair-first, first: pair, then: copies, kind: Optional}
  - {colocation: together, rsc: 'off', with-rsc: pair, score: INFINITY}
  - location: location-plugged-node1
    rsc: plugged
    resource-discovery: exclusive
    node: node1
    score: '100'
fencing-levels: []
alerts: []
