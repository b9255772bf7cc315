# Rejects an update that lowers the node count without confirmation: it would delete nodes that still hold replicas and can
# lose quorum. See "Scale" in ../README.md. Needs Kubernetes 1.30 and permission to create cluster-scoped objects.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: teahouse-node-count}
spec:
  matchConstraints:
    objectSelector: {matchLabels: {app.kubernetes.io/part-of: teahouse}}
    resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [UPDATE], resources: [statefulsets]}]
  matchConditions: [{name: nodes, expression: "object.metadata.name.contains('teahouse-node')"}]
  validations:
    - expression: >-
        object.spec.replicas >= oldObject.spec.replicas ||
        object.metadata.?annotations[?'teahouse/scale-down-from'].orValue('') == string(oldObject.spec.replicas)
      messageExpression: >-
        'this update would delete Teahouse nodes: set the replica count to ' + string(oldObject.spec.replicas) +
        ', or drain the nodes first and annotate the StatefulSet with teahouse/scale-down-from=' + string(oldObject.spec.replicas)
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: teahouse-node-count}
spec: {policyName: teahouse-node-count, validationActions: [Deny]}
