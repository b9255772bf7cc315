package cli

import (
	"fmt"
	"io"
	"time"

	"github.com/dustin/go-humanize"
	"github.com/spf13/cobra"

	"teahouse/pkg/admin/operator"
	"teahouse/pkg/base/value"
	"teahouse/pkg/process"
	"teahouse/pkg/store"
)

// objectsCommand manages the S3 buckets that other applications use.
func objectsCommand(t *target) *cobra.Command {
	cmd := &cobra.Command{
		Use: "objects", Short: "Manage S3 buckets and access keys; back up and restore buckets", Args: process.NoArgs,
		Long: `Manage the cluster's S3-compatible object storage. S3 clients use any gateway as their endpoint: http://GATEWAY/objects, or
http://GATEWAY if the client accepts no path. Each bucket has an owner, and an access key opens all buckets of its owner.`,
		Example: `  admin objects bucket set clips --owner films --quota 20GB
  admin objects key make films
  admin objects backup clips clips.tar`,
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	bucket := &cobra.Command{Use: "bucket", Short: "List, create, change or delete buckets", Args: process.NoArgs}
	key := &cobra.Command{Use: "key", Short: "List, create or revoke access keys", Args: process.NoArgs}
	bucket.RunE, key.RunE = t.buckets(listBuckets), t.buckets(listKeys)
	bucket.AddCommand(setBucketCommand(t), &cobra.Command{
		Use: "drop NAME", Short: "Delete a bucket that has been empty for ten minutes", Args: cobra.ExactArgs(1),
		RunE: t.buckets(func(cmd *cobra.Command, b operator.Buckets, args []string) error {
			return b.Drop(cmd.Context(), args[0])
		}),
	})
	key.AddCommand(makeKeyCommand(t), &cobra.Command{
		Use: "drop KEY", Short: "Revoke an access key; nodes may accept it for up to 5 more seconds", Args: cobra.ExactArgs(1),
		RunE: t.buckets(func(cmd *cobra.Command, b operator.Buckets, args []string) error {
			return b.DropKey(cmd.Context(), args[0])
		}),
	})
	cmd.AddCommand(bucket, key, backupCommand(t), restoreCommand(t))
	return cmd
}

// buckets returns a cobra RunE function that opens the cluster and calls run with its bucket API.
func (t *target) buckets(run func(*cobra.Command, operator.Buckets, []string) error) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, args []string) error {
		asked, err := t.open(cmd.Context())
		if err != nil {
			return err
		}
		return run(cmd, operator.Buckets{Ask: asked.Objects}, args)
	}
}

// listBuckets prints all buckets, or the one that args names.
func listBuckets(cmd *cobra.Command, b operator.Buckets, args []string) error {
	all, err := b.List(cmd.Context())
	if err != nil {
		return err
	}
	return columns(cmd, func(w io.Writer) {
		fmt.Fprintln(w, "bucket\towner\tused\tquota\tretention")
		for _, one := range all {
			if len(args) > 0 && one.Name != args[0] {
				continue
			}
			quota, kept := "none", "forever"
			if one.Quota > 0 {
				quota = humanize.Bytes(uint64(one.Quota))
			}
			if one.Keep > 0 {
				kept = one.Keep.String()
			}
			fmt.Fprintf(w, "%s\t%s\t%s\t%s\t%s\n", one.Name, one.Owner, humanize.Bytes(uint64(one.Used)), quota, kept)
		}
	})
}

func listKeys(cmd *cobra.Command, b operator.Buckets, _ []string) error {
	all, err := b.Keys(cmd.Context())
	if err != nil {
		return err
	}
	return columns(cmd, func(w io.Writer) {
		fmt.Fprintln(w, "key\towner\taccess\tcreated")
		for _, k := range all {
			may := "read and write"
			if k.ReadsOnly {
				may = "read"
			}
			fmt.Fprintf(w, "%s\t%s\t%s\t%s\n", k.Access, k.Owner, may, k.Made.Format(time.DateOnly))
		}
	})
}

func setBucketCommand(t *target) *cobra.Command {
	var owner, quota string
	var keep time.Duration
	cmd := &cobra.Command{
		Use: "set NAME", Short: "Create a bucket, or change the given settings of one", Args: cobra.ExactArgs(1),
		RunE: t.buckets(func(cmd *cobra.Command, b operator.Buckets, args []string) error {
			var change store.BucketChange
			if cmd.Flags().Changed("owner") {
				change.Owner = &owner
			}
			if cmd.Flags().Changed("keep") {
				change.Keep = &keep
			}
			if cmd.Flags().Changed("quota") {
				size, err := value.Size(quota)
				if err != nil {
					return fmt.Errorf("--quota: %w", err)
				}
				change.Quota = &size
			}
			if err := b.Change(cmd.Context(), args[0], change); err != nil {
				return err
			}
			return listBuckets(cmd, b, args)
		}),
	}
	cmd.Flags().StringVar(&owner, "owner", "", "`NAME` of the owner whose access keys open the bucket (required for a new bucket)")
	cmd.Flags().StringVar(&quota, "quota", "", "maximum `SIZE` of the bucket, such as 20GB; 0 = no quota, as in a new bucket")
	cmd.Flags().DurationVar(&keep, "keep", 0, "delete each new object this `TIME` after its upload, such as 30d; 0 = never, as in a new bucket")
	return cmd
}

func makeKeyCommand(t *target) *cobra.Command {
	var readsOnly bool
	cmd := &cobra.Command{
		Use: "make OWNER", Short: "Create an access key for an owner's buckets and print its secret once", Args: cobra.ExactArgs(1),
		RunE: t.buckets(func(cmd *cobra.Command, b operator.Buckets, args []string) error {
			key, err := b.MakeKey(cmd.Context(), args[0], readsOnly)
			if err != nil {
				return err
			}
			_, err = fmt.Fprintf(cmd.OutOrStdout(), "AWS_ACCESS_KEY_ID=%s\nAWS_SECRET_ACCESS_KEY=%s\n", key.Access, key.Secret)
			return err
		}),
	}
	cmd.Flags().BoolVar(&readsOnly, "read-only", false, "allow only reading and listing")
	return cmd
}

func backupCommand(t *target) *cobra.Command {
	return &cobra.Command{
		Use: "backup BUCKET FILE", Short: "Write all objects of a bucket to a new tar file, with checksums", Args: cobra.ExactArgs(2),
		Example: "  admin objects backup clips clips.tar\n  admin objects backup clips - > clips.tar",
		RunE: t.buckets(func(cmd *cobra.Command, b operator.Buckets, args []string) error {
			var done operator.Copied
			messages, err := writeArchive(cmd, args[1], func(w io.Writer) (err error) {
				done, err = b.Backup(cmd.Context(), args[0], w)
				return err
			})
			if err != nil {
				return err
			}
			return printCopied(messages, done)
		}),
	}
}

func restoreCommand(t *target) *cobra.Command {
	return &cobra.Command{
		Use: "restore BUCKET FILE", Short: "Verify and restore the objects of a backup, replacing those with the same keys", Args: cobra.ExactArgs(2),
		Example: "  admin objects restore clips clips.tar\n  admin objects restore clips - < clips.tar",
		RunE: t.buckets(func(cmd *cobra.Command, b operator.Buckets, args []string) error {
			file, name, err := openInput(cmd, args[1])
			if err != nil {
				return err
			}
			defer file.Close()
			done, err := b.Restore(cmd.Context(), args[0], file)
			if done.Unverified > 0 {
				fmt.Fprintf(cmd.ErrOrStderr(), "warning: %d multipart objects were restored unverified because this backup has no checksums; check them, then take a new backup\n", done.Unverified)
			}
			if err != nil {
				return fmt.Errorf("%s: %w", name, err)
			}
			return printCopied(cmd.OutOrStdout(), done)
		}),
	}
}

func printCopied(w io.Writer, done operator.Copied) error {
	_, err := fmt.Fprintf(w, "%d objects, %s\n", done.Objects, humanize.Bytes(uint64(done.Bytes)))
	return err
}
