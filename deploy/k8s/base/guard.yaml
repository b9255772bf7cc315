# Rejects an update that would leave one or two nodes. Needs Kubernetes 1.30 and permission to create cluster-scoped objects.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: teahouse-node-count}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [UPDATE], resources: [statefulsets, statefulsets/scale]}]
  matchConditions:
    - {name: nodes, expression: "request.name == 'teahouse-node'"} # a StatefulSet per zone has only some of the nodes
    - {name: fewer, expression: "object.spec.?replicas.orValue(0) < oldObject.spec.?replicas.orValue(0)"}
  validations:
    - expression: "!(object.spec.?replicas.orValue(0) in [1, 2])"
      message: "this update would leave fewer than three Teahouse nodes, which a quorum needs to survive a failure"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: teahouse-node-count}
spec: {policyName: teahouse-node-count, validationActions: [Deny]}
