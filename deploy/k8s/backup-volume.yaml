# Holds the backups: a copy of the database for each of seven days, and one of every object. Prefer storage that outlives the cluster.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: teahouse-backup}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
